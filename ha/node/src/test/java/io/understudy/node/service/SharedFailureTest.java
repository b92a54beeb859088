package io.understudy.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.timing.Timers;
import io.understudy.text.Phrase;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A critical service that has just failed on the other node. */
class SharedFailureTest {

    private static final Phrase CRASH = Phrase.plain("exit status 1");

    private static boolean movesInstance(Phrase onPeer, Duration later, boolean othersWork) {
        ServiceConfiguration configured =
                YamlDocument.groups(
                                "{group: g, nodes: [a, b], instances: [{name: i, services: [{name: s, kind: probe, probe: {tcp: 'h:1'}, delay: 0s}]}]}",
                                ValidationContext.unknown())
                        .orThrow()
                        .get(0)
                        .instances()
                        .get(0)
                        .services()
                        .get(0);
        SupervisedService service =
                new SupervisedService(configured, new WatchedBody(), Timers.FAST);
        long now = later.toNanos();
        service.failedOnPeer(onPeer, 0, () -> othersWork);
        assertEquals(SupervisedService.Step.LAUNCH, service.next(now, true));
        service.launchFailed(CRASH, now);
        assertEquals(SupervisedService.Step.NOTHING, service.next(now + 1, true));
        assertEquals(ServiceCondition.FAILED, service.condition());
        return service.facts(now).critical();
    }

    @Test
    void onlyTheSameRecentFailureBesideWorkingServicesLeavesTheInstanceInPlace() {
        Duration minute = Duration.ofMinutes(1);
        assertFalse(movesInstance(CRASH, minute, true));
        assertTrue(movesInstance(CRASH, minute, false));
        assertTrue(movesInstance(CRASH, Duration.ofHours(1), true));
        assertTrue(movesInstance(Phrase.plain("no space"), minute, true));
    }
}
