package io.understudy.node.report;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.report.Report;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReadReportsTest {

    private static final NodeName BETA = NodeName.of("beta");

    private final ReadReports reports = new ReadReports();

    private static Moment at(int second) {
        return new Moment(Duration.ofSeconds(second).toNanos());
    }

    private void receive(int second, String fields) {
        String json = "{\"role\":\"SECONDARY\",\"instances\":{}" + fields + "}";
        assertTrue(reports.of(new Report(BETA, 1, second, json, at(second))).isPresent());
    }

    @Test
    void newReportsWithoutARenewalGoStale() {
        receive(1, ",\"renewal\":7");
        receive(25, ",\"renewal\":7");
        assertFalse(reports.isStale(BETA, at(30)));
        assertTrue(reports.isStale(BETA, at(32)));

        receive(40, ",\"renewal\":8");
        assertFalse(reports.isStale(BETA, at(41)));
    }
}
