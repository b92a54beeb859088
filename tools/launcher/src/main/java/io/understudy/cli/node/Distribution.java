package io.understudy.cli.node;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.host.process.JavaRuntime;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the parts of Understudy lie: what {@code bin/understudy} passes as the system property
 * {@value #PROPERTY}.
 *
 * @param home holds understudy.war, understudy.ear, lib and config
 */
public record Distribution(Path home) {

    /** The system property that names the directory. */
    public static final String PROPERTY = "understudy.home";

    private static final String INSTALLATION = "understudy.installation";

    /** Finds the distribution of this process, which must be able to run a node. */
    public static Distribution find(Console console) {
        refuseWitnessPackage(console);
        Distribution found = findAny(console);
        if (!Files.isRegularFile(found.war())) {
            throw console.failure(ExitCode.FAILED, "distribution.missing", found.home());
        }
        return found;
    }

    /** Finds the distribution of this process, which may be that of the witness package. */
    public static Distribution findAny(Console console) {
        String home = System.getProperty(PROPERTY, "");
        if (home.isEmpty() || !Files.isDirectory(Path.of(home, "lib", "witness"))) {
            throw console.failure(ExitCode.FAILED, "distribution.missing", home);
        }
        return new Distribution(Path.of(home).toAbsolutePath());
    }

    /** Fails if this process runs from the witness package, which has no app server. */
    public static void refuseWitnessPackage(Console console) {
        Path lib = Path.of(System.getProperty(PROPERTY, ""), "lib");
        if (Files.isDirectory(lib.resolve("witness"))
                && !Files.exists(lib.resolve(NodeJars.DIRECTORY))) {
            throw console.failure(ExitCode.FAILED, "distribution.witness-only");
        }
    }

    /**
     * Returns the directory that holds {@code bin/understudy}. Unlike {@link #home}, which may be a
     * copy of one release, it stays the same across upgrades.
     */
    public Path installation() {
        String named = System.getProperty(INSTALLATION, "");
        return named.isEmpty() ? home.getParent().getParent() : Path.of(named);
    }

    /**
     * Returns whether this user may keep caches here. Nothing is written into a package's files.
     */
    boolean holdsCaches() {
        return Files.isWritable(home) && !Files.exists(home.resolve("BUILD"));
    }

    /** Returns the major version of the newest Payara Micro that runs on this process's Java. */
    static int payaraMajor() {
        return Runtime.version().feature() >= 21 ? 7 : 6;
    }

    /** Returns the directory under {@code lib} with the jars of that one. */
    static String payaraJars() {
        return "server-" + payaraMajor();
    }

    /** Returns the app server. */
    public Path payara() {
        return lib(payaraJars()).resolve(ServerJars.START);
    }

    /** Returns a directory under {@code lib}. */
    Path lib(String name) {
        return home.resolve("lib").resolve(name);
    }

    /** Returns the application as Payara Micro takes it, beside the {@link NodeJars}. */
    public Path war() {
        return home.resolve("understudy.war");
    }

    /** Returns the application as Payara Server takes it. */
    public Path ear() {
        return home.resolve("understudy.ear");
    }

    /** Returns what a package has in place of the EAR; see {@link NodeJars#assembleEar}. */
    Path earDescriptor() {
        return lib("ear").resolve("META-INF/application.xml");
    }

    /** Returns the class path of this command. */
    public String commandClassPath() {
        return classPath("cli");
    }

    /** Returns the class path of a witness. */
    public String witnessClassPath() {
        return classPath("witness");
    }

    /** Returns a file of the directory {@code config}. */
    public Path config(String name) {
        return home.resolve("config").resolve(name);
    }

    /** Returns this process's own java. */
    public static String java() {
        return JavaRuntime.executable().toString();
    }

    /**
     * Returns what goes before a command so that it leads a session of its own: then Ctrl-C at the
     * terminal reaches only the launcher, and what the command starts can be told apart. Empty
     * where the host has no setsid.
     */
    public static List<String> ownSession() {
        for (String directory : new String[] {"/usr/bin", "/bin"}) {
            if (Files.isExecutable(Path.of(directory, "setsid"))) {
                return List.of(directory + "/setsid");
            }
        }
        return List.of();
    }

    /** Returns the options by which a virtual machine starts this command more quickly, if any. */
    public List<String> commandOptions() {
        return Archives.command(this).options();
    }

    private String classPath(String name) {
        return jars(name).stream()
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Returns the jars of a directory under {@code lib}, in the order of the class path. */
    List<Path> jars(String name) {
        try (Stream<Path> files = Files.list(lib(name))) {
            return files.filter(f -> f.toString().endsWith(".jar")).sorted().toList();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
