package io.understudy.web.instance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.view.ClusterView;
import io.understudy.json.Json;
import io.understudy.node.face.ServiceRequest;
import io.understudy.web.audit.AuditNote;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceProbeTest {

    private static Optional<ClusterView.Service> service(String condition, Long pid) {
        return Optional.of(
                Json.LENIENT.convertValue(
                        Json.LENIENT.createObjectNode().put("condition", condition).put("pid", pid),
                        ClusterView.Service.class));
    }

    @ParameterizedTest
    @CsvSource({
        "STOP, 7, RUNNING, 7, 9,",
        "STOP, 7, STOPPED, , 0, DONE",
        "START, , FAILED, , 1,",
        "START, , FAILED, , 9, FAILED",
        "START, , STARTING, 8, 9,",
        "START, , RUNNING, 8, 0, DONE",
        "RESTART, 7, RUNNING, 7, 9,",
        "RESTART, 7, DOWN, 7, 9,",
        "RESTART, 7, DOWN, , 9, FAILED",
        "RESTART, 7, RUNNING, 8, 0, DONE",
        "RESTART, , RUNNING, , 1,",
        "RESTART, , RUNNING, , 9, DONE"
    })
    void onlyAReportFromAfterTheRequestDecides(
            ServiceRequest.Action action,
            Long oldPid,
            String condition,
            Long pid,
            int seconds,
            String outcome) {
        ServiceProbe probe =
                new ServiceProbe(action, service("RUNNING", oldPid), () -> service(condition, pid));
        assertEquals(
                Optional.ofNullable(outcome),
                probe.poll(Duration.ofSeconds(seconds)).map(AuditNote.Completion::outcome));
    }
}
