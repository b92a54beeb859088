package io.understudy.node.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.view.ExplanationView.Sentence;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The notices of apply about databases in which nothing is wrong. */
class DatabaseNoticesTest {

    private static List<GroupConfiguration> groups(
            String nodes, String withoutStandby, String settings) {
        String file =
                """
                group: campus
                nodes: [%s]
                instances:
                  - name: nms
                    databases:
                      - name: nms
                        engine: postgresql
                        withoutStandby: %s
                        settings: { %s }
                """
                        .formatted(nodes, withoutStandby, settings);
        return YamlDocument.groups(file, ValidationContext.unknown()).value().orElseThrow();
    }

    private static List<Sentence> notices(String nodes, String withoutStandby) {
        return DatabaseNotices.of(List.of(), groups(nodes, withoutStandby, ""));
    }

    @Test
    void a_setting_that_only_a_start_changes_tells_when_it_counts() {
        List<GroupConfiguration> before = groups("alpha, beta", "continue", "work_mem: 8MB");
        List<GroupConfiguration> after =
                groups("alpha, beta", "continue", "max_connections: 300, work_mem: 9MB");
        List<Sentence> notices = DatabaseNotices.of(before, after);
        assertEquals(1, notices.size());
        assertTrue(notices.get(0).text().startsWith("Database nms: max_connections takes effect"));
        assertEquals(1, DatabaseNotices.of(after, before).size());
        assertEquals(List.of(), DatabaseNotices.of(after, after));
        assertEquals(List.of(), DatabaseNotices.of(List.of(), after));
    }

    @Test
    void a_database_that_waits_tells_of_the_commit_that_is_cancelled_meanwhile() {
        List<Sentence> notices = notices("alpha, beta", "wait");
        assertEquals(1, notices.size());
        assertTrue(notices.get(0).text().startsWith("Database nms waits"), notices.get(0)::text);
        assertTrue(notices.get(0).text().contains("cancels"), notices.get(0)::text);
    }

    @Test
    void one_that_goes_on_or_has_no_standby_tells_nothing() {
        assertEquals(List.of(), notices("alpha, beta", "continue"));
        assertEquals(List.of(), notices("alpha", "wait"));
    }
}
