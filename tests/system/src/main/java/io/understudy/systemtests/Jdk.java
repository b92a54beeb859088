package io.understudy.systemtests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A JDK on this host. Its version decides on the app server: Payara 7 from Java 21, else Payara 6.
 *
 * @param version such as {@code 17.0.15}
 */
public record Jdk(Path home, String version) {

    private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d.*)\"$");
    private static final List<String> DIRECTORIES =
            List.of("/usr/lib/jvm", "/usr/lib64/jvm", "/usr/java");

    /** Returns the JDK that the launcher script picks in this environment. */
    static Jdk pickedBy(Path launcher) {
        try {
            Process script =
                    new ProcessBuilder("sh", launcher.toString(), "--print-java")
                            .redirectErrorStream(true)
                            .start();
            String java =
                    new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return at(Path.of(java.strip()).resolve("../..").normalize())
                    .orElseThrow(
                            () -> new IllegalStateException(launcher + " picks no JDK: " + java));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the newest installed JDK on which nodes run with this major version of Payara. */
    static Optional<Jdk> forPayara(int major) {
        return DIRECTORIES.stream()
                .flatMap(directory -> Stream.ofNullable(Path.of(directory).toFile().listFiles()))
                .flatMap(Stream::of)
                .flatMap(home -> at(home.toPath()).stream())
                .filter(jdk -> jdk.feature() >= 17 && jdk.payara() == major)
                .max(Comparator.comparingInt(Jdk::feature));
    }

    private static Optional<Jdk> at(Path home) {
        Path release = home.resolve("release");
        if (!Files.isRegularFile(release)) {
            return Optional.empty();
        }
        try {
            Matcher version = VERSION.matcher(Files.readString(release));
            return version.find()
                    ? Optional.of(new Jdk(home.toRealPath(), version.group(1)))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the path of its {@code java}. */
    public String java() {
        return home.resolve("bin/java").toString();
    }

    /** Returns the major version of Payara Micro that nodes run on with it. */
    int payara() {
        return feature() >= 21 ? 7 : 6;
    }

    /** Returns its major version. */
    int feature() {
        return Integer.parseInt(version.replaceAll("\\D.*", ""));
    }
}
