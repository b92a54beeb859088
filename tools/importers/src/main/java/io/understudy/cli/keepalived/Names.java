package io.understudy.cli.keepalived;

import java.util.HashSet;
import java.util.Set;

/** Turns keepalived's names into valid, unique names of a group file. */
final class Names {

    private static final int MAX_LENGTH = 120;

    private final Set<String> used = new HashSet<>();

    String unique(String name) {
        String valid = name.replaceAll("[^A-Za-z0-9_-]", "_");
        String base = valid.substring(0, Math.min(valid.length(), MAX_LENGTH));
        String unique = base;
        if (used.contains(unique)) {
            for (int suffix = used.size() + 1; used.contains(unique); suffix++) {
                unique = base + "-" + suffix;
            }
        }
        used.add(unique);
        return unique;
    }
}
