package io.understudy.testsupport.runner;

import java.time.LocalTime;
import java.util.List;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The JVM of one batch. It logs each test; {@code ResultRecorder} writes the results. */
public final class BatchMain implements TestExecutionListener {

    private BatchMain() {}

    /** Takes the tier, a tag expression and the classes. Exits with 0 even if tests have failed. */
    public static void main(String[] arguments) {
        int status = 1;
        try {
            List<String> classes = List.of(arguments).subList(2, arguments.length);
            LauncherFactory.create()
                    .execute(
                            request(Tier.valueOf(arguments[0]), arguments[1], classes),
                            new BatchMain());
            status = 0;
        } catch (RuntimeException | Error e) {
            e.printStackTrace();
        } finally {
            // A test may have left threads running.
            System.exit(status);
        }
    }

    static LauncherDiscoveryRequest request(Tier tier, String tags, List<String> classes) {
        return LauncherDiscoveryRequestBuilder.request()
                .selectors(classes.stream().map(DiscoverySelectors::selectClass).toList())
                .filters(TagFilter.includeTags(tier.tags), TagFilter.includeTags(tags))
                .build();
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        System.out.printf("[INFO] %tT %s%n", LocalTime.now(), test.getDisplayName());
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getThrowable().isPresent()) {
            System.out.printf("[ERROR] %tT %s <<< FAILURE!%n", LocalTime.now(), test.getUniqueId());
            result.getThrowable().get().printStackTrace(System.out);
        }
    }
}
