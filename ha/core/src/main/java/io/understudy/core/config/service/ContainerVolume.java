package io.understudy.core.config.service;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A directory or file of the host that is mounted into a container.
 *
 * @param source the normalised absolute path on the host
 * @param target the normalised absolute path in the container
 * @param flags {@code ro} or {@code rw}, and SELinux's {@code z} or {@code Z}
 */
public record ContainerVolume(String source, String target, List<String> flags) {

    private static final String PATH = "(/[^:\\p{Cntrl}]*[^:\\s\\p{Cntrl}]|/)";
    private static final Pattern SYNTAX =
            Pattern.compile(PATH + ":" + PATH + "(?::(r[ow](?:,[zZ])?|[zZ](?:,r[ow])?))?");

    public ContainerVolume {
        flags = List.copyOf(flags);
    }

    /** Parses {@code SOURCE:TARGET[:FLAGS]}; empty for anything else, such as a named volume. */
    public static Optional<ContainerVolume> parse(String text) {
        Matcher parts = SYNTAX.matcher(text);
        if (!parts.matches() || List.of(text.split("[/:]", -1)).contains("..")) {
            return Optional.empty();
        }
        List<String> flags =
                parts.group(3) == null ? List.of() : List.of(parts.group(3).split(",", -1));
        return Optional.of(
                        new ContainerVolume(
                                normalise(parts.group(1)), normalise(parts.group(2)), flags))
                .filter(volume -> !volume.target().equals("/"));
    }

    private static String normalise(String path) {
        return Stream.of(path.split("/"))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .collect(Collectors.joining("/", "/", ""));
    }

    public boolean isWritable() {
        return !flags.contains("ro");
    }

    /** Returns it as the group file and both engines write it. */
    @Override
    public String toString() {
        return source + ":" + target + (flags.isEmpty() ? "" : ":" + String.join(",", flags));
    }
}
