package io.understudy.cli.hostname;

import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * This host's own name. Payara asks which address it leads to several times during a start, waits
 * for name servers that do not answer, and ends where the answer is none. It needs the answer for
 * nothing: Understudy's members know their addresses.
 */
public final class OwnName {

    private static final System.Logger LOG = System.getLogger(OwnName.class.getName());

    /** A name server that is well answers in a few milliseconds. */
    private static final Duration LIMIT = Duration.ofSeconds(1);

    private static final Path NAME = Path.of("/proc/sys/kernel/hostname");

    private OwnName() {}

    /** Returns whether the name leads to an address, as the app server would find out. */
    public static boolean resolves() {
        return resolves(InetAddress::getLocalHost, LIMIT);
    }

    static boolean resolves(Callable<InetAddress> lookUp, Duration limit) {
        FutureTask<InetAddress> answer = new FutureTask<>(lookUp);
        Threads.start("own-name", answer);
        try {
            answer.get(limit.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(System.Logger.Level.DEBUG, "this host's name leads to no address", e);
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Returns the name, which costs no look-up; an empty text if the kernel does not tell. */
    public static String read() {
        try {
            return Files.readString(NAME).strip();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "this host's name cannot be read", e);
            return "";
        }
    }

    /**
     * Returns the options by which a virtual machine takes the loopback address for its host's own,
     * and asks no name server for that; all other names are looked up as ever.
     *
     * @param directory where the agent that they name is written
     * @throws IOException if it cannot be written
     */
    public static List<String> withoutLookUp(Path directory) throws IOException {
        Path jar = directory.resolve("own-name.jar");
        String agent = OwnNameAgent.class.getName();
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", agent);
        String entry = agent.replace('.', '/') + ".class";
        try (InputStream code = OwnName.class.getClassLoader().getResourceAsStream(entry);
                JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            if (code == null) {
                throw new IOException("this distribution has no " + entry + ": unpack it again");
            }
            out.putNextEntry(new JarEntry(entry));
            code.transferTo(out);
        }
        return List.of("-javaagent:" + jar);
    }
}
