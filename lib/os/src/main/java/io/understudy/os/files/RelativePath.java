package io.understudy.os.files;

import java.util.stream.Stream;

/** Checks the names in an archive or a stream before they are used as paths. */
public final class RelativePath {
    private RelativePath() {}

    /** Returns whether a name, with slashes between its parts, stays inside its directory. */
    public static boolean isSafe(String name) {
        return Stream.of(name.split("/", -1))
                .noneMatch(part -> part.matches("\\.{0,2}") || part.contains("\0"));
    }
}
