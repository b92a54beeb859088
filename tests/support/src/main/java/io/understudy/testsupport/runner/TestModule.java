package io.understudy.testsupport.runner;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherFactory;

/** A Maven module with tests, after the build. Its directory is relative to the checkout. */
record TestModule(String directory) {

    static List<TestModule> all() throws IOException {
        return Pattern.compile("<module>(.*)</module>")
                .matcher(Files.readString(Path.of("pom.xml")))
                .results()
                .map(match -> new TestModule(match.group(1)))
                .filter(module -> Files.isDirectory(module.sources()))
                .toList();
    }

    private Path sources() {
        return Path.of(directory, "src/test/java");
    }

    String classPath() throws IOException {
        Path target = Path.of(directory, "target").toAbsolutePath();
        return "%1$s/test-classes:%1$s/classes:%2$s"
                .formatted(target, Files.readString(target.resolve("classpath")).strip());
    }

    /** Asks JUnit which classes have tests with these tags, in each tier. */
    List<TestClass> discover(Predicate<String> wanted, String tags, Durations durations)
            throws IOException {
        List<String> names = classNames().stream().filter(wanted).toList();
        if (names.isEmpty()) {
            return List.of();
        }
        List<URL> urls = new ArrayList<>();
        for (String entry : classPath().split(":", -1)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        ClassLoader parent = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), parent)) {
            Thread.currentThread().setContextClassLoader(loader);
            Launcher launcher = LauncherFactory.create();
            List<TestClass> found = new ArrayList<>();
            for (Tier tier : Tier.values()) {
                TestPlan plan = launcher.discover(BatchMain.request(tier, tags, names));
                plan.getRoots().stream()
                        .flatMap(engine -> plan.getChildren(engine).stream())
                        .map(test -> ((ClassSource) test.getSource().orElseThrow()).getJavaClass())
                        .distinct()
                        .forEach(type -> found.add(describe(type, tier, durations)));
            }
            return found;
        } finally {
            Thread.currentThread().setContextClassLoader(parent);
        }
    }

    private TestClass describe(Class<?> type, Tier tier, Durations durations) {
        return new TestClass(
                directory,
                type.getName(),
                tier,
                Stream.of(type.getAnnotationsByType(ExtendWith.class))
                        .map(ExtendWith::toString)
                        .collect(Collectors.joining()),
                Stream.of(type.getAnnotationsByType(ResourceLock.class))
                        .map(ResourceLock::value)
                        .collect(Collectors.toSet()),
                durations.of(type.getName(), tier));
    }

    private List<String> classNames() throws IOException {
        try (Stream<Path> files = Files.walk(sources())) {
            return files.map(file -> sources().relativize(file).toString())
                    .filter(name -> name.endsWith("Test.java") || name.endsWith("IT.java"))
                    .map(name -> name.replaceFirst("\\.java$", "").replace('/', '.'))
                    .sorted()
                    .toList();
        }
    }
}
