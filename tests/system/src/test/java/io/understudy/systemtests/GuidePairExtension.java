package io.understudy.systemtests;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Shares one {@link GuidePair} or {@link QuickStart} at a time, until the end of the run, so its
 * classes are ordered last. After a failure the next test gets a new one.
 */
final class GuidePairExtension implements ExecutionCondition, ParameterResolver, AfterEachCallback {

    private static final String KEY = "pair";

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return BareHosts.obstacle()
                .map(ConditionEvaluationResult::disabled)
                .orElseGet(() -> ConditionEvaluationResult.enabled("hosts can be made"));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == GuidePair.class || type == QuickStart.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        if (!type.isInstance(store(context).get(KEY))) {
            try {
                discard(context);
                store(context)
                        .put(
                                KEY,
                                type == GuidePair.class
                                        ? PreparedHosts.withWitness()
                                        : PreparedHosts.quickStart());
            } catch (Exception e) {
                throw new ParameterResolutionException("the pair cannot be started", e);
            }
        }
        return store(context).get(KEY);
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        if (context.getExecutionException().isPresent()) {
            discard(context);
        }
    }

    private static void discard(ExtensionContext context) throws Exception {
        if (store(context).remove(KEY) instanceof AutoCloseable pair) {
            pair.close();
        }
    }

    private static ExtensionContext.Store store(ExtensionContext context) {
        return context.getRoot().getStore(ExtensionContext.Namespace.create(GuidePair.class));
    }
}
