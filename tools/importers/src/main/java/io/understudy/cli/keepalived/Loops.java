package io.understudy.cli.keepalived;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Computes the parameter values for each pass of {@code ~SEQ}, {@code ~SEQx} and {@code ~LST}. */
final class Loops {

    private static final int MAX_PASSES = 65_536;
    private static final Pattern TUPLE = Pattern.compile("\\{([^{}]*)}");

    private Loops() {}

    static List<Map<String, String>> values(String kind, String arguments, String source) {
        if (kind.equals("LST")) {
            return list(arguments, source);
        }
        List<String> parts = split(arguments);
        try {
            List<Integer> numbers = parts.stream().skip(1).map(Integer::decode).toList();
            if (!numbers.isEmpty() && numbers.size() <= 3) {
                return sequence(parts.get(0), numbers, kind.equals("SEQx") ? 16 : 10, source);
            }
        } catch (NumberFormatException e) {
            throw new ConfigException("value", source, "~" + kind);
        }
        throw new ConfigException("value", source, "~" + kind);
    }

    /** The numbers are {@code [start, [step,]] end}. */
    private static List<Map<String, String>> sequence(
            String name, List<Integer> numbers, int radix, String source) {
        long end = numbers.get(numbers.size() - 1);
        long start = numbers.size() > 1 ? numbers.get(0) : end < 0 ? -1 : 1;
        long step = numbers.size() > 2 ? numbers.get(1) : end < start ? -1 : 1;
        if (step == 0 || (end - start) / step >= MAX_PASSES) {
            throw new ConfigException("large", source);
        }
        List<Map<String, String>> passes = new ArrayList<>();
        for (long value = start; step > 0 ? value <= end : value >= end; value += step) {
            passes.add(Map.of(name, Long.toString(value, radix)));
        }
        return passes;
    }

    private static List<Map<String, String>> list(String arguments, String source) {
        List<List<String>> tuples =
                arguments.strip().startsWith("{")
                        ? TUPLE.matcher(arguments).results().map(t -> split(t.group(1))).toList()
                        : split(arguments).stream().map(List::of).toList();
        if (tuples.size() < 2) {
            throw new ConfigException("value", source, "~LST");
        }
        List<String> names = tuples.get(0);
        List<Map<String, String>> passes = new ArrayList<>();
        for (List<String> tuple : tuples.subList(1, tuples.size())) {
            Map<String, String> values = new HashMap<>();
            for (int i = 0; i < names.size(); i++) {
                values.put(names.get(i), i < tuple.size() ? tuple.get(i) : "");
            }
            passes.add(values);
        }
        return passes;
    }

    private static List<String> split(String text) {
        return Stream.of(text.split(",", -1)).map(String::strip).toList();
    }
}
