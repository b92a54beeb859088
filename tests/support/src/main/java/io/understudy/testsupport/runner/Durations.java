package io.understudy.testsupport.runner;

import io.understudy.testsupport.Cost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The recorded costs in {@code durations.txt}. */
final class Durations {

    private static final int SECOND = 1000;
    private static final long SHORTEST_LISTED_MILLIS = 3000;
    private static final Cost UNLISTED_DEFAULT = new Cost(500, 400, 0, 0, 0, 0);
    private static final long UNLISTED_SECONDS = 300;

    private final Path file;
    private final List<String> comments = new ArrayList<>();

    /** The rest of each line, by class and tier. */
    private final Map<String, String> figures = new TreeMap<>();

    Durations(Path file) throws IOException {
        this.file = file;
        for (String line : Files.readAllLines(file)) {
            String[] words = line.split(" ", 3);
            if (line.startsWith("#")) {
                comments.add(line);
            } else if (line.matches("\\S+ [a-z]+ \\d+( \\d+){5}")) {
                figures.put(words[0] + " " + words[1], words[2]);
            } else if (!line.isBlank()) {
                throw new IllegalArgumentException(file + ": correct or delete the line " + line);
            }
        }
    }

    Cost of(String name, Tier tier) {
        String listed = figures.get(name + " " + tier);
        if (listed == null) {
            return tier == Tier.DEFAULT ? UNLISTED_DEFAULT : estimate(UNLISTED_SECONDS);
        }
        return Cost.parse(List.of(listed.split(" ")), SECOND);
    }

    /** Until it is measured, a class counts as filling two cores. */
    private static Cost estimate(long seconds) {
        return new Cost(seconds * SECOND, 2 * seconds * SECOND, 0, 0, 0, 0);
    }

    void put(String name, Tier tier, Cost cost) {
        if (tier == Tier.DEFAULT && cost.millis() < SHORTEST_LISTED_MILLIS) {
            figures.remove(name + " " + tier);
        } else {
            figures.put(
                    name + " " + tier,
                    cost.figures(SECOND).stream()
                            .map(String::valueOf)
                            .collect(Collectors.joining(" ")));
        }
    }

    void save() throws IOException {
        List<String> lines = new ArrayList<>(comments);
        figures.forEach((key, rest) -> lines.add(key + " " + rest));
        Files.write(file, lines);
    }
}
