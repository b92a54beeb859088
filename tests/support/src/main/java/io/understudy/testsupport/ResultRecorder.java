package io.understudy.testsupport;

import java.net.SocketTimeoutException;
import java.net.http.HttpTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Writes test results for {@code bin/verify}. JUnit finds this listener as a service. The records:
 *
 * <ul>
 *   <li>{@code passed|failed|timeout|skipped CLASS TEST MESSAGE}, for each test, and for each class
 *       whose set-up or tear-down did not pass;
 *   <li>{@code class CLASS FIGURE...}, with its {@link Cost}, at the end of each top-level class.
 * </ul>
 */
public final class ResultRecorder implements TestExecutionListener {

    /** Stands in place of a class for a failure of the test engine itself. */
    private static final String NO_CLASS = "-";

    private final ResultFile file;
    private final Map<TestIdentifier, Cost> started = new ConcurrentHashMap<>();
    private final ProcessMonitor monitor = new ProcessMonitor();
    private volatile String lastClass = NO_CLASS;
    private volatile TestPlan plan;

    public ResultRecorder() {
        this(ResultFile.ofThisRun());
    }

    ResultRecorder(ResultFile file) {
        this.file = file;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan testPlan) {
        plan = testPlan;
        if (!file.path().isEmpty()) {
            monitor.start();
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (plan.getParent(test).filter(plan.getRoots()::contains).isPresent()) {
            started.put(test, monitor.sample());
            lastClass = className(test);
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        file.append("skipped", className(test), test.getDisplayName(), reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Optional<Throwable> thrown = result.getThrowable();
        String status =
                switch (result.getStatus()) {
                    case SUCCESSFUL -> "passed";
                    case ABORTED -> "skipped";
                    case FAILED ->
                            thrown.filter(ResultRecorder::isTimeout).isPresent()
                                    ? "timeout"
                                    : "failed";
                };
        if (test.isTest() || !status.equals("passed")) {
            String message = thrown.map(Throwable::toString).orElse("");
            // A shared cluster is closed after the last class, which answers for a failure there.
            String name = test.getParentId().isEmpty() ? lastClass : className(test);
            file.append(status, name, test.getDisplayName(), message);
        }
        Cost start = started.remove(test);
        if (start != null) {
            List<Object> fields = new ArrayList<>(List.of("class", className(test)));
            fields.addAll(monitor.sample().minus(start).figures(1));
            file.append(fields.toArray());
        }
    }

    /** A timeout counts only if nothing else went wrong, also while the test cleaned up. */
    private static boolean isTimeout(Throwable thrown) {
        if (!Stream.of(thrown.getSuppressed()).allMatch(ResultRecorder::isTimeout)) {
            return false;
        }
        if (thrown instanceof AssertionError) {
            return thrown instanceof WaitTimeoutError;
        }
        return thrown instanceof TimeoutException
                || thrown instanceof SocketTimeoutException
                || thrown instanceof HttpTimeoutException
                || (thrown.getCause() != null && isTimeout(thrown.getCause()));
    }

    /** Returns the outermost class that holds a test. */
    private String className(TestIdentifier test) {
        String name = plan.getParent(test).map(this::className).orElse(NO_CLASS);
        if (name.equals(NO_CLASS) && test.getSource().orElse(null) instanceof ClassSource source) {
            return source.getClassName();
        }
        return name;
    }
}
