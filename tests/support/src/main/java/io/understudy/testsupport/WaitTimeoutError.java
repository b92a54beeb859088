package io.understudy.testsupport;

/**
 * A wait for readiness timed out. {@code bin/verify} repeats the test class once and reports it as
 * flaky, so a wait whose timeout could mean lost data or two active nodes must not throw this.
 */
public final class WaitTimeoutError extends AssertionError {

    private static final long serialVersionUID = 1L;

    public WaitTimeoutError(String message) {
        super(message);
    }
}
