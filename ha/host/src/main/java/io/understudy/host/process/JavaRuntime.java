package io.understudy.host.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** The Java installation of this process, which a package update may replace at any time. */
public final class JavaRuntime {

    private static final String LAUNCH_MECHANISM = "jdk.lang.Process.launchMechanism";

    private static final Optional<String> OPERATORS_MECHANISM =
            Optional.ofNullable(System.getProperty(LAUNCH_MECHANISM));

    private JavaRuntime() {}

    /** Returns the directory of this process's Java. */
    public static Path home() {
        return Path.of(System.getProperty("java.home"));
    }

    /**
     * Makes this JVM start processes without {@code jspawnhelper}, which refuses a JVM of another
     * version. Call it before the first process is started. An operator's own choice stays.
     */
    public static void launchWithoutHelper() {
        // Java 25 prints a warning for VFORK.
        System.getProperties()
                .putIfAbsent(LAUNCH_MECHANISM, Runtime.version().feature() < 25 ? "VFORK" : "FORK");
    }

    /** Returns the option for an app server. FORK would stall it, and fails without overcommit. */
    public static String launchOption() {
        String mechanism = Runtime.version().feature() <= 25 ? "VFORK" : "FORK";
        return "-D" + LAUNCH_MECHANISM + "=" + OPERATORS_MECHANISM.orElse(mechanism);
    }

    /**
     * Returns the {@code java} with which to start another JVM. Where each update has a directory
     * of its own, as on RHEL, that may be the successor of this process's: the most recently
     * installed one beside it with the same feature version.
     */
    public static Path executable() {
        Path own = home().resolve("bin/java");
        if (Files.isExecutable(own)) {
            return own;
        }
        try (Stream<Path> installed = Files.list(home().resolve("..").normalize())) {
            return installed
                    .filter(JavaRuntime::hasSameFeatureVersion)
                    .map(other -> other.resolve("bin/java"))
                    .filter(Files::isExecutable)
                    .max(Comparator.comparingLong(java -> java.toFile().lastModified()))
                    .orElse(own);
        } catch (IOException e) {
            return own;
        }
    }

    private static boolean hasSameFeatureVersion(Path other) {
        String version = "JAVA_VERSION=\"" + Runtime.version().feature() + "\\D.*";
        try {
            return Files.readAllLines(other.resolve("release")).stream()
                    .anyMatch(line -> line.matches(version));
        } catch (IOException notJava) {
            return false;
        }
    }
}
