package io.understudy.node.split;

import io.understudy.storage.replica.DifferenceSink;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Keeps the beginning of a few rows of the first tables that differ. */
final class SampleSink implements DifferenceSink {

    private static final int ROWS = 5;
    private static final int TABLES = 100;
    private static final int CHARACTERS = 200;

    private final List<String> lines = new ArrayList<>();
    private int tables;

    @Override
    public long rowLimit() {
        return tables < TABLES ? ROWS : 0;
    }

    @Override
    public void beginTable(String name) {
        lines.clear();
    }

    @Override
    public void write(byte[] chunk, boolean startsLine) {
        if (startsLine && tables < TABLES) {
            String line = new String(chunk, StandardCharsets.UTF_8).stripTrailing();
            boolean fits = line.codePointCount(0, line.length()) <= CHARACTERS;
            lines.add(
                    fits ? line : line.substring(0, line.offsetByCodePoints(0, CHARACTERS)) + "…");
        }
    }

    @Override
    public List<String> endTable() {
        tables++;
        return List.copyOf(lines);
    }
}
