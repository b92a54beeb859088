package io.understudy.ejb.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.ejb.services.ServiceView.ServiceState;
import io.understudy.text.Phrase;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServiceSupervisorTest {

    private static ServiceState stateAfterStartLimit(Phrase problem) {
        return ServiceSupervisor.state(
                new ServiceFacts(
                        "radius",
                        false,
                        ServiceCondition.FAILED,
                        0,
                        Optional.empty(),
                        Optional.of(problem)));
    }

    @Test
    void aServiceThatWaitsForItsDataIsStillStarting() {
        assertEquals(
                ServiceState.STARTING, stateAfterStartLimit(Phrase.of("heard.health-no-data")));
        assertEquals(ServiceState.FAILED, stateAfterStartLimit(Phrase.of("heard.health-hung", 4)));
    }
}
