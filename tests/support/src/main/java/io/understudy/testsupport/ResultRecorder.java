package io.understudy.testsupport;

import java.net.SocketTimeoutException;
import java.net.http.HttpTimeoutException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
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
 *   <li>{@code class CLASS MILLISECONDS}, at the end of each top-level class.
 * </ul>
 */
public final class ResultRecorder implements TestExecutionListener {

    /** Stands in place of a class for a failure of the test engine itself. */
    private static final String NO_CLASS = "-";

    private final ResultFile file;
    private final Map<TestIdentifier, Long> started = new ConcurrentHashMap<>();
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
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (plan.getParent(test).filter(plan.getRoots()::contains).isPresent()) {
            started.put(test, System.nanoTime());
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
            file.append(status, className(test), test.getDisplayName(), message);
        }
        Long start = started.remove(test);
        if (start != null) {
            long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
            file.append("class", className(test), millis);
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
