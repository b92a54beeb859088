package io.understudy.testsupport.runner;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The table in {@code areas.txt}. */
final class Areas {

    private static final Pattern SOURCE_ROOT = Pattern.compile(".*/src/\\w+/(java|resources)/");

    private record Area(String name, Pattern pattern) {}

    private final List<Area> areas;

    Areas(List<String> lines) {
        areas =
                lines.stream()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .map(line -> line.split(" +", 2))
                        .map(words -> new Area(words[0], Pattern.compile(words[1])))
                        .toList();
    }

    /** Returns the areas of a class, or of a file that {@link #nameOf} has named. */
    Set<String> of(String name) {
        Set<String> found =
                areas.stream()
                        .filter(area -> area.pattern().matcher(name).find())
                        .map(Area::name)
                        .collect(Collectors.toSet());
        return found.isEmpty() && !name.endsWith(".md") ? Set.of("cluster") : found;
    }

    /** Returns the qualified name of a class or resource, and the path of any other file. */
    static String nameOf(String path) {
        String inside = SOURCE_ROOT.matcher(path).replaceFirst("");
        return inside.startsWith("io/")
                ? inside.replaceFirst("\\.java$", "").replace('/', '.')
                : path;
    }
}
