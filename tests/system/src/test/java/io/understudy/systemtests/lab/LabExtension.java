package io.understudy.systemtests.lab;

import io.understudy.systemtests.NodeServer;
import java.io.IOException;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Gives tests one lab whose cluster runs, shared by the classes that follow one another; the last
 * of them closes it, as other tests need the processor. After a failure its logs are kept under
 * target/cluster-logs and the next test gets a new one. Where no lab can be made, tests are skipped
 * with the reason.
 */
class LabExtension
        implements AfterEachCallback,
                ExecutionCondition,
                ParameterResolver,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler {

    /** Looked for once, as a switch is made for it. */
    private static final String OBSTACLE = Lab.obstacle();

    private static final Namespace OURS = Namespace.create(LabExtension.class);

    /** The lab that is shared; JUnit closes it at the end of all classes at the latest. */
    static final class Shared implements AutoCloseable {

        private NodeServer server = NodeServer.PLAIN;
        private Lab lab;

        /** Changes to Payara at most once, and then stays with it. */
        synchronized Shared on(NodeServer wanted) {
            if (!server.satisfies(wanted)) {
                server = wanted;
                close();
            }
            return this;
        }

        synchronized void requireSupportedUse() {
            if (lab != null) {
                lab.cluster().requireSupportedUse();
            }
        }

        synchronized Lab get() throws IOException {
            if (lab == null) {
                lab = Lab.started(server);
            }
            return lab;
        }

        synchronized void abandon(String name, Throwable cause) {
            if (lab != null) {
                Lab last = lab;
                lab = null;
                last.abandon(name, cause);
            }
        }

        @Override
        public synchronized void close() {
            if (lab != null) {
                Lab last = lab;
                lab = null;
                last.close();
            }
        }
    }

    /** For classes that need the app server. The runner gives them JVMs of their own. */
    static final class OnPayara extends LabExtension {
        @Override
        NodeServer server() {
            return NodeServer.PAYARA;
        }
    }

    NodeServer server() {
        return NodeServer.PLAIN;
    }

    private Shared shared(ExtensionContext context) {
        return context.getRoot()
                .getStore(OURS)
                .getOrComputeIfAbsent("shared", key -> new Shared(), Shared.class)
                .on(server());
    }

    /** Not when the lab is asked for: JUnit takes an abortion there for an error. */
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return OBSTACLE.isEmpty()
                ? ConditionEvaluationResult.enabled("a lab can be made")
                : ConditionEvaluationResult.disabled(OBSTACLE);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == Lab.class || type == Shared.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Shared shared = shared(context);
        if (parameter.getParameter().getType() == Shared.class) {
            return shared;
        }
        try {
            return shared.get();
        } catch (IOException e) {
            throw new IllegalStateException("no lab: " + e.getMessage(), e);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        try {
            shared(context).requireSupportedUse();
        } catch (AssertionError e) {
            shared(context).abandon("lab-" + context.getDisplayName(), e);
            throw e;
        }
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable cause)
            throws Throwable {
        if (!(cause instanceof TestAbortedException)) {
            shared(context).abandon("lab-" + context.getDisplayName(), cause);
        }
        throw cause;
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable cause)
            throws Throwable {
        handleTestExecutionException(context, cause);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable cause)
            throws Throwable {
        handleTestExecutionException(context, cause);
    }
}
