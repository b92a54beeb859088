package io.understudy.node.paths;

import io.understudy.host.file.Mounts;
import io.understudy.os.process.Command;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Searches the disks for what an account has written, on a host that reports no writes. */
final class ChangedFiles {
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private ChangedFiles() {}

    /** A file and its owner. */
    record Changed(int owner, Instant changed, String path) {}

    /**
     * Returns the files of these users that have changed since a time, as far as the search gets.
     *
     * @param skipped the trees that need no search
     */
    static List<Changed> find(Collection<Integer> owners, Instant since, Collection<String> skipped)
            throws IOException {
        List<String> words = new ArrayList<>(List.of("find"));
        Mounts.read().disks().forEach(disk -> words.add(disk.toString()));
        words.addAll(List.of("-xdev", "(", "-false"));
        Stream.concat(Stream.of("/usr/lib", "/usr/share", "/var/log"), skipped.stream())
                .forEach(path -> words.addAll(List.of("-o", "-path", path)));
        words.addAll(List.of(")", "-prune", "-o", "-type", "f", "(", "-false"));
        owners.forEach(owner -> words.addAll(List.of("-o", "-uid", owner.toString())));
        words.addAll(
                List.of(")", "-newermt", "@" + since.getEpochSecond(), "-printf", "%U %T@ %p\\n"));
        return Command.of(words)
                .ignoreErrors()
                .run(LIMIT)
                .output()
                .lines()
                .filter(line -> line.matches("\\d{1,9} [\\d.]+ /.*"))
                .map(line -> line.split(" ", 3))
                .map(
                        parts ->
                                new Changed(
                                        Integer.parseInt(parts[0]),
                                        Instant.ofEpochMilli(
                                                (long) (Double.parseDouble(parts[1]) * 1_000)),
                                        parts[2]))
                .toList();
    }
}
