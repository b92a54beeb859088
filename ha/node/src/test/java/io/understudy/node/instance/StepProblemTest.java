package io.understudy.node.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.understudy.core.lease.Epoch;
import io.understudy.core.recovery.Effect;
import io.understudy.core.recovery.Step;
import io.understudy.core.recovery.StepOutcome;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.timing.Timers;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StepProblemTest {

    private static String of(Step step, StepOutcome outcome, ServiceFacts... services) {
        Effect.Execute execute = new Effect.Execute(1, step, new Epoch(7));
        return StepProblem.of(execute, outcome, List.of(services), Timers.FAST).toString();
    }

    private static ServiceFacts service(String name, ServiceCondition condition) {
        return new ServiceFacts(name, true, condition, 0, Optional.empty(), Optional.empty());
    }

    @Test
    void aStartThatTakesTooLongNamesWhatItWaitsForAndTheLimit() {
        assertEquals(
                "service web did not become healthy (it is starting) within start-limit (30s)",
                of(
                        Step.SERVICES_START,
                        StepOutcome.UNKNOWN,
                        service("db", ServiceCondition.RUNNING),
                        service("web", ServiceCondition.STARTING)));
    }

    @ParameterizedTest
    @EnumSource(Step.class)
    void noStepIsWithoutAReason(Step step) {
        assertFalse(of(step, StepOutcome.UNKNOWN).isBlank());
        assertFalse(of(step, StepOutcome.FAILED).isBlank());
    }
}
