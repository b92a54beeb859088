package io.understudy.backup.preflight;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/**
 * The system of a host.
 *
 * @param name e.g. {@code Debian GNU/Linux}
 * @param release e.g. {@code 12}; empty for systems without releases
 * @param architecture e.g. {@code amd64}
 */
record OperatingSystem(String name, String release, String architecture) {

    /** Where a Linux system says what it is (os-release(5)); the first that is there counts. */
    private static final List<Path> FILES =
            List.of(Path.of("/etc/os-release"), Path.of("/usr/lib/os-release"));

    /** Reads that of this host. */
    static OperatingSystem current() {
        return read(FILES);
    }

    /** Reads one of the files; without any, what the JVM knows is told. */
    static OperatingSystem read(List<Path> files) {
        Properties said = new Properties();
        for (Path file : files) {
            if (said.isEmpty() && Files.isReadable(file)) {
                try (Reader in = Files.newBufferedReader(file)) {
                    said.load(in);
                } catch (IOException | IllegalArgumentException e) {
                    said.clear();
                }
            }
        }
        String name = said.getProperty("NAME", System.getProperty("os.name"));
        String release = said.isEmpty() ? System.getProperty("os.version") : "";
        return new OperatingSystem(
                unquoted(name),
                unquoted(said.getProperty("VERSION_ID", release)),
                System.getProperty("os.arch"));
    }

    private static String unquoted(String value) {
        String text = value.strip();
        return text.matches("\".*\"|'.*'") ? text.substring(1, text.length() - 1) : text;
    }
}
