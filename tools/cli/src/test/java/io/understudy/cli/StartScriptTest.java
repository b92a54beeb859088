package io.understudy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script bin/understudy, with a Java that tells how it is started. */
class StartScriptTest {

    @TempDir private Path root;

    private Path written(String file, String text) throws IOException {
        Path path = root.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
        return path;
    }

    private String started(String... locale) throws IOException, InterruptedException {
        Path script = written("bin/understudy", Files.readString(Path.of("../../bin/understudy")));
        written("target/dist/.built", "");
        written("java/release", "JAVA_VERSION=\"17\"\n");
        written("java/bin/java", "#!/bin/sh\nprintf '%s' \"${LC_ALL-}|${LC_CTYPE-}|${LANG-}\"\n");
        ProcessBuilder builder = new ProcessBuilder("sh", script.toString(), "status");
        builder.environment().keySet().removeIf(k -> k.startsWith("LC_") || k.equals("LANG"));
        builder.environment().put("JAVA_HOME", root.resolve("java").toString());
        for (String one : locale) {
            builder.environment().put(one.split("=")[0], one.split("=")[1]);
        }
        return output(builder);
    }

    private static String output(ProcessBuilder builder) throws IOException, InterruptedException {
        Process process = builder.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), said);
        return said;
    }

    /** Java 17 is on the path; 21 and 25 are installed, and a runtime 26 without compiler. */
    @ParameterizedTest
    @CsvSource({
        "'', status, 25",
        "21, status, 21",
        "'', node --config x, 25",
        "'', node --config x --server /opt/payara6, 17",
        "'', node --server=/opt/payara6, 17",
    })
    void takesJavaHomeElseTheNewestJdk(String home, String arguments, String taken)
            throws Exception {
        String script =
                Files.readString(Path.of("../../bin/understudy"))
                        .replaceAll("for jdk in .*;", "for jdk in '" + root + "'/jvm/*;");
        written("target/dist/.built", "");
        for (String version : List.of("17", "21", "25", "26")) {
            written(
                    "jvm/" + version + "/release",
                    "JAVA_VERSION=\"" + version + ".0.1\"\nA=\"9\"\n");
            written("jvm/" + version + "/bin/java", "#!/bin/sh\nprintf " + version + "\n");
            written("jvm/" + version + "/bin/javac", "");
        }
        Files.delete(root.resolve("jvm/26/bin/javac"));
        List<String> command =
                new ArrayList<>(List.of("sh", written("bin/understudy", script).toString()));
        command.addAll(List.of(arguments.split(" ")));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().merge("PATH", root + "/jvm/17/bin:", (path, first) -> first + path);
        builder.environment().put("JAVA_HOME", home.isEmpty() ? "" : root + "/jvm/" + home);
        assertEquals(taken, output(builder));
        if (arguments.equals("status")) {
            command.set(2, "--print-java");
            Path java = root.toRealPath().resolve("jvm/" + taken + "/bin/java");
            assertEquals(java + "\n", output(builder.command(command)));
        }
    }

    @Test
    void withoutALocaleJavaTakesPathsInEveryScript() throws Exception {
        assertEquals("|C.UTF-8|", started());
    }

    @ParameterizedTest
    @CsvSource({
        "LC_ALL=C, |C.UTF-8|C",
        "LANG=POSIX, |C.UTF-8|POSIX",
        "LANG=zh_CN.GB18030, ||zh_CN.GB18030",
        "LC_ALL=ja_JP.UTF-8, ja_JP.UTF-8||",
    })
    void aLocaleThatWasChosenStays(String given, String seen) throws Exception {
        assertEquals(seen, started(given));
    }
}
