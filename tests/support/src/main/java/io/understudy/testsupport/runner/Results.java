package io.understudy.testsupport.runner;

import io.understudy.testsupport.Cost;
import io.understudy.testsupport.ResultFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The result file of one tier. To the records of {@code ResultRecorder} the runner adds {@code
 * planned CLASS}, and {@code omitted CLASS} if no time was left.
 */
record Results(Path file) {

    static Results of(Path logs, Tier tier, boolean retry) {
        return new Results(logs.resolve(tier + (retry ? "-retry.tsv" : ".tsv")));
    }

    void append(Object... fields) {
        new ResultFile(file.toString()).append(fields);
    }

    /** Returns the classes that have a record of one of these kinds. */
    Set<String> classesWith(String... kinds) throws IOException {
        return records().stream()
                .filter(fields -> List.of(kinds).contains(fields.get(0)))
                .map(fields -> fields.get(1))
                .collect(Collectors.toSet());
    }

    /** Returns the classes that ran to their end, and in which everything passed. */
    Map<String, Cost> passed() throws IOException {
        Map<String, Cost> passed = new HashMap<>();
        for (List<String> fields : records()) {
            if (fields.get(0).equals("class")) {
                passed.merge(fields.get(1), Cost.parse(fields.subList(2, 8), 1), Cost::plus);
            }
        }
        passed.keySet().removeAll(classesWith("failed", "timeout", "skipped"));
        return passed;
    }

    /** Drops the records of all other classes. */
    void retain(Set<String> classes) throws IOException {
        Path next = Path.of(file + ".new");
        Files.write(
                next,
                records().stream()
                        .filter(one -> one.get(0).equals("timing") || classes.contains(one.get(1)))
                        .map(fields -> String.join("\t", fields))
                        .toList());
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private List<List<String>> records() throws IOException {
        List<List<String>> records = new ArrayList<>();
        if (Files.exists(file)) {
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            // Another JVM may be writing the last line.
            text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .filter(line -> line.contains("\t"))
                    .forEach(line -> records.add(List.of(line.split("\t", -1))));
        }
        return records;
    }
}
