package io.understudy.host.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Updates a private copy of Java under a JVM that runs from it. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class JavaRuntimeTest {

    /** The JVM finds its home by the real paths of these. The rest is linked. */
    private static final List<String> COPIED =
            List.of("bin/java", "lib/libjli.so", "lib/server/libjvm.so");

    @TempDir private Path directory;
    private Path home;
    private Process jvm;
    private BufferedReader answers;

    @AfterEach
    void stop() {
        if (jvm != null) {
            jvm.destroyForcibly();
        }
    }

    @Test
    void processesStartAfterAnUpdateInPlace() throws IOException {
        start("-Dnothing=chosen");
        replaceHelper();

        assertEquals("started=" + home.resolve("bin/java"), ask());
    }

    /** Also shows that the other tests' update breaks the JDK's default. */
    @Test
    void anOperatorsOwnMechanismStays() throws IOException {
        start("-Djdk.lang.Process.launchMechanism=POSIX_SPAWN");
        replaceHelper();

        String answer = ask();
        assertTrue(answer.startsWith("failed="), answer);
    }

    @Test
    void theSuccessorIsStartedAfterAnUpdateIntoAnotherDirectory() throws IOException {
        start("-Dnothing=chosen");
        Path successor = Files.move(home, directory.resolve("java-new"));
        Path otherVersion = Files.createDirectories(directory.resolve("java-8/bin")).getParent();
        Files.copy(Path.of("/bin/true"), otherVersion.resolve("bin/java"));
        Files.writeString(otherVersion.resolve("release"), "JAVA_VERSION=\"1.8.0_412\"\n");

        assertEquals("started=" + successor.resolve("bin/java"), ask());
    }

    /** A helper of another version exits without starting anything. */
    private void replaceHelper() throws IOException {
        Files.delete(home.resolve("lib/jspawnhelper"));
        Files.copy(Path.of("/bin/false"), home.resolve("lib/jspawnhelper"));
    }

    private void start(String option) throws IOException {
        home = directory.toRealPath().resolve("java-old");
        Path original = JavaRuntime.home();
        try (Stream<Path> files = Files.walk(original)) {
            for (Path file : files.toList()) {
                String name = original.relativize(file).toString();
                if (COPIED.contains(name)) {
                    Files.copy(file, home.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
                } else if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
                    Files.createDirectories(home.resolve(name));
                } else {
                    Files.createSymbolicLink(home.resolve(name), file);
                }
            }
        }
        jvm =
                new ProcessBuilder(
                                home.resolve("bin/java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                option,
                                "-cp",
                                System.getProperty("java.class.path"),
                                LongLived.class.getName())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        answers =
                new BufferedReader(
                        new InputStreamReader(jvm.getInputStream(), StandardCharsets.UTF_8));
        assertEquals("started=" + home.resolve("bin/java"), ask());
    }

    private String ask() throws IOException {
        jvm.getOutputStream().write('?');
        jvm.getOutputStream().flush();
        return answers.readLine();
    }

    /** Starts another JVM for each byte of its input. */
    static final class LongLived {

        private LongLived() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            JavaRuntime.launchWithoutHelper();
            while (System.in.read() >= 0) {
                System.out.println(startJava());
            }
        }

        private static String startJava() throws InterruptedException {
            String java = JavaRuntime.executable().toString();
            try {
                int status = new ProcessBuilder(java, "-version").start().waitFor();
                return status == 0 ? "started=" + java : "status=" + status;
            } catch (IOException e) {
                return "failed=" + e.getMessage();
            }
        }
    }
}
