package io.understudy.ejb.services;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.node.NodeName;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.ejb.services.NodeStatus.ProcessStatus;
import io.understudy.ejb.services.ServiceRepository.Snapshot;
import io.understudy.ejb.services.ServiceView.ServiceState;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.service.BundledCommand;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceSupervisorTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final NodeName BETA = NodeName.of("beta");
    private static final GroupLayout LAYOUT =
            Sites.layout(
                    "10.77.0",
                    """
                    group: campus
                    nodes: [alpha, beta]
                    instances:
                      - name: radius
                        databases: [{name: radius, engine: postgresql}]
                        services: [{name: radius, kind: process, runs: both, start: %s}]
                    """
                            .formatted(BundledCommand.of("radius")));
    private static final StoredService OLD =
            StoredService.NONE
                    .withSetting(ServiceType.RADIUS.keySetting(), Sites.KEY)
                    .withSetting("radius.realms", "old.example");
    private static final StoredService NEW = OLD.withSetting("radius.realms", "new.example");

    @TempDir Path data;
    private ServiceSupervisor supervisor;
    private StoredService stored = OLD;
    private ServiceCondition condition = ServiceCondition.RUNNING;
    private Optional<NodeName> active = Optional.of(ALPHA);
    private Optional<ProcessStatus> peer = Optional.empty();
    private int restarts;

    /** Alpha is active, and has run with the old settings. */
    @BeforeEach
    void runWithOldSettings() {
        startNode();
        tick(ServiceCondition.RUNNING);
        restarts = 0;
        stored = NEW;
    }

    @Test
    void theActiveNodeTakesSettingsOnceTheStandbyWorksWithThem() throws IOException {
        peerIs(ServiceState.STARTING, "");
        tick(ServiceCondition.RUNNING);
        assertRunsWith(OLD, 0);

        peerIs(ServiceState.RUNNING, NEW.revision());
        tick(ServiceCondition.RUNNING);
        peer = Optional.empty();
        tick(ServiceCondition.STARTING);
        assertRunsWith(NEW, 1);
    }

    @Test
    void aLostLeaseOrACrashDoesNotBringUntestedSettings() throws IOException {
        peerIs(ServiceState.FAILED, "");
        active = Optional.empty();
        tick(ServiceCondition.STOPPED);
        tick(ServiceCondition.DOWN);
        tick(ServiceCondition.STARTING);
        assertRunsWith(OLD, 0);
    }

    @Test
    void aRestartOfTheNodeDoesNotBringUntestedSettings() throws IOException {
        peerIs(ServiceState.FAILED, "");
        active = Optional.empty();
        startNode();
        tick(ServiceCondition.RUNNING);
        assertRunsWith(OLD, 0);
    }

    @Test
    void aStandbyThatIsAwayOrStoppedProvesNothing() throws IOException {
        tick(ServiceCondition.RUNNING);
        peer =
                Optional.of(
                        new ProcessStatus(ServiceState.FAILED, "", ProcessStatus.NO_PROBLEM, true));
        tick(ServiceCondition.RUNNING);
        assertRunsWith(OLD, 0);
    }

    @Test
    void aStandbyReturnsToTheWorkingSettingsWhenTheActiveNodeIsLost() throws IOException {
        failAsStandby();

        active = Optional.empty();
        peer = Optional.empty();
        tick(ServiceCondition.FAILED);
        assertRunsWith(OLD, 2);
    }

    @Test
    void aStandbyReturnsToTheWorkingSettingsWhenTheActiveServiceFails() throws IOException {
        failAsStandby();

        peerIs(ServiceState.FAILED, OLD.revision());
        tick(ServiceCondition.FAILED);
        tick(ServiceCondition.RUNNING);
        assertRunsWith(OLD, 2);
    }

    @Test
    void aStandbyThatRestartsAloneStartsWithTheWorkingSettings() throws IOException {
        failAsStandby();

        active = Optional.empty();
        peer = Optional.empty();
        startNode();
        assertRunsWith(OLD, 2);
    }

    @Test
    void newSettingsAreTriedWhenTheOldOnesNoLongerWork() throws IOException {
        active = Optional.empty();
        tick(ServiceCondition.FAILED);
        tick(ServiceCondition.STARTING);
        assertRunsWith(NEW, 1);

        tick(ServiceCondition.DOWN);
        assertRunsWith(OLD, 2);
    }

    @Test
    void settingsAreReportedOnlyWhenARestartWouldKeepThem() throws IOException {
        active = Optional.of(BETA);
        tick(ServiceCondition.RUNNING);
        condition = ServiceCondition.RUNNING;
        assertEquals("", supervisor.status().services().get("radius").revision());

        tick(ServiceCondition.RUNNING);
        assertEquals(NEW.revision(), supervisor.status().services().get("radius").revision());
        active = Optional.empty();
        startNode();
        assertRunsWith(NEW, 1);
    }

    @Test
    void aRenewedCertificateWaitsForAPresentStandbyOnly() {
        StoredService renewed =
                OLD.withIdentity(new StoredService.Identity("radius", "ca", "", "renewed", ""));
        SettingsTrial trial = new SettingsTrial(OLD, renewed);

        peerIs(ServiceState.STARTING, "");
        assertEquals(OLD, trial.choose(false, peer));
        assertEquals(renewed, trial.choose(false, Optional.empty()));
    }

    private void failAsStandby() throws IOException {
        active = Optional.of(BETA);
        peerIs(ServiceState.RUNNING, OLD.revision());
        tick(ServiceCondition.RUNNING);
        tick(ServiceCondition.FAILED);
        assertRunsWith(NEW, 1);
    }

    private void assertRunsWith(StoredService settings, int expectedRestarts) throws IOException {
        Path directory = ServiceFiles.directory(data, ServiceType.RADIUS);
        assertTrue(new ServiceFiles(ServiceType.RADIUS, settings, LAYOUT, data).areIn(directory));
        assertEquals(expectedRestarts, restarts);
    }

    private void peerIs(ServiceState state, String revision) {
        peer = Optional.of(new ProcessStatus(state, revision, ProcessStatus.NO_PROBLEM, false));
    }

    private void tick(ServiceCondition now) {
        condition = now;
        supervisor.reconcile(new Snapshot(Optional.empty(), Map.of("radius", stored)));
    }

    private void startNode() {
        NodeAccess node =
                (NodeAccess)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {NodeAccess.class},
                                (proxy, method, arguments) -> answer(method.getName()));
        supervisor =
                new ServiceSupervisor(
                        node, name -> peer.map(one -> new NodeStatus(Map.of("radius", one))));
        tick(ServiceCondition.STARTING);
    }

    private Object answer(String method) {
        return switch (method) {
            case "node" -> LAYOUT.node();
            case "groups" -> LAYOUT.groups();
            case "data" -> data;
            case "active" -> active;
            case "serviceFacts" ->
                    Optional.of(
                            new ServiceFacts(
                                    "radius",
                                    false,
                                    condition,
                                    0,
                                    Optional.empty(),
                                    Optional.empty()));
            case "restartService" -> {
                restarts++;
                condition = ServiceCondition.STARTING;
                yield CompletableFuture.completedFuture(null);
            }
            default -> throw new UnsupportedOperationException(method);
        };
    }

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
