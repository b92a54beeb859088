package io.understudy.systemtests;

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
 * Gives tests one running cluster, shared by all classes. After a failure its logs are kept under
 * target/cluster-logs and the next test gets a new one, so that one failure does not cause others.
 */
class ClusterExtension
        implements AfterEachCallback,
                ExecutionCondition,
                ParameterResolver,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler {

    private static final Namespace OURS = Namespace.create(ClusterExtension.class);

    /** The cluster that is shared; JUnit closes it at the end of all classes. */
    static final class Shared implements AutoCloseable {

        private NodeServer server = NodeServer.PLAIN;
        private Cluster cluster;

        /** Changes to Payara at most once, and then stays with it. */
        synchronized Shared on(NodeServer wanted) {
            if (!server.satisfies(wanted)) {
                server = wanted;
                close();
            }
            return this;
        }

        synchronized void requireSupportedUse() {
            if (cluster != null) {
                cluster.requireSupportedUse();
            }
        }

        synchronized Cluster get() throws IOException {
            if (cluster == null) {
                cluster = Cluster.started(server);
            }
            return cluster;
        }

        /** Returns whether this cluster is the shared one, and no failure has ended it. */
        synchronized boolean runs(Cluster other) {
            return cluster != null && cluster == other;
        }

        /** Keeps the logs and ends the cluster. */
        synchronized void abandon(String name, Throwable cause) {
            if (cluster != null) {
                cluster.abandon(name, cause);
                cluster = null;
            }
        }

        @Override
        public synchronized void close() {
            if (cluster != null) {
                Cluster last = cluster;
                cluster = null;
                last.close();
            }
        }
    }

    /** For classes that need the app server. The runner gives them JVMs of their own. */
    static final class OnPayara extends ClusterExtension {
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

    /** Not when the cluster is asked for: JUnit takes an abortion there for an error. */
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return Host.obstacle().isEmpty()
                ? ConditionEvaluationResult.enabled("clusters can run here")
                : ConditionEvaluationResult.disabled(Host.obstacle());
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == Cluster.class || type == Shared.class;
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
            throw new IllegalStateException("no cluster: " + e.getMessage(), e);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        try {
            shared(context).requireSupportedUse();
        } catch (AssertionError e) {
            shared(context).abandon(context.getDisplayName(), e);
            throw e;
        }
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable cause)
            throws Throwable {
        if (!(cause instanceof TestAbortedException)) {
            shared(context).abandon(context.getDisplayName(), cause);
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
