package io.understudy.testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The file of tab-separated records from which {@code bin/verify} builds its report. */
public record ResultFile(String path) {

    private static final int MAX_FIELD_LENGTH = 300;

    /** Returns the file that {@code bin/verify} has named; one that discards all without it. */
    static ResultFile ofThisRun() {
        return new ResultFile(System.getProperty("understudy.results", ""));
    }

    /** Appends a record in one write, because several JVMs share the file. */
    public void append(Object... fields) {
        if (path.isEmpty()) {
            return;
        }
        String line =
                Stream.of(fields)
                        .map(field -> String.valueOf(field).replaceAll("\\s+", " "))
                        .map(text -> text.substring(0, Math.min(text.length(), MAX_FIELD_LENGTH)))
                        .collect(Collectors.joining("\t", "", "\n"));
        try {
            Files.write(
                    Path.of(path),
                    line.getBytes(StandardCharsets.UTF_8),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
