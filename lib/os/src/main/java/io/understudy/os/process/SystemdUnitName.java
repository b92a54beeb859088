package io.understudy.os.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the systemd service to which this process belongs. */
public final class SystemdUnitName {

    private SystemdUnitName() {}

    public static Optional<String> ofThisProcess() throws IOException {
        return in(Files.readAllLines(Path.of("/proc/self/cgroup")));
    }

    /** Returns the innermost service in the lines of {@code /proc/self/cgroup}. */
    static Optional<String> in(List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith("0::") || line.contains(":name=systemd:"))
                .flatMap(line -> Stream.of(line.split("/")))
                .filter(name -> name.endsWith(".service"))
                .reduce((outer, inner) -> inner);
    }
}
