package io.understudy.cli.setup;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The programs that run on this host.
 *
 * @param directory {@code /proc}
 */
record HostProcesses(Path directory) {

    /** Returns their names, which the kernel cuts at 15 characters; none if they cannot be read. */
    List<String> names() {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(directory, "[0-9]*")) {
            all.forEach(process -> names.add(name(process)));
        } catch (IOException unseen) {
            return List.of();
        }
        return names;
    }

    private static String name(Path process) {
        try {
            return Files.readString(process.resolve("comm")).strip();
        } catch (IOException ended) {
            return "";
        }
    }
}
