package io.understudy.systemtests;

import java.io.IOException;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Shares one {@link GuidePair} until the end of the run, so its classes are ordered last. After a
 * failure the next test gets a new one.
 */
final class GuidePairExtension
        implements ExecutionCondition, ParameterResolver, TestExecutionExceptionHandler {

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return BareHosts.obstacle()
                .map(ConditionEvaluationResult::disabled)
                .orElseGet(() -> ConditionEvaluationResult.enabled("hosts can be made"));
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == GuidePair.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        GuidePair pair = store(context).get(GuidePair.class, GuidePair.class);
        if (pair == null) {
            try {
                pair = GuidePair.install();
            } catch (IOException | InterruptedException e) {
                throw new ParameterResolutionException("the pair cannot be installed", e);
            }
            store(context).put(GuidePair.class, pair);
        }
        return pair;
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable cause)
            throws Throwable {
        GuidePair pair = store(context).remove(GuidePair.class, GuidePair.class);
        try (pair) {
            throw cause;
        }
    }

    private static ExtensionContext.Store store(ExtensionContext context) {
        return context.getRoot().getStore(ExtensionContext.Namespace.create(GuidePair.class));
    }
}
