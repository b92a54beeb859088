package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.systemtests.copy.CopyRuns;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Cold standby on the shared cluster, with H2 because it needs no installed server. */
@Tag("system")
@Order(4)
@ExtendWith(ClusterExtension.class)
class ColdCopyIT {

    private static final String INSTANCE =
            """
              - name: archive
                databases:
                  - { name: notes, engine: h2, protection: cold, directory: h2 }
                copies: { schedule: "off" }
            """;

    @Test
    void aBackupIsTransferredAndRestoredOnTheStandby(Cluster cluster) throws Exception {
        cluster.bringHome();
        try (Connection active = open(cluster, Layout.ALPHA);
                Statement statement = active.createStatement()) {
            statement.execute("CREATE TABLE notes AS SELECT x AS id FROM SYSTEM_RANGE(1, 1000)");
        }
        cluster.apply(Files.readString(cluster.layout().groupFile()) + INSTANCE);

        CopyRuns runs = new CopyRuns(cluster);
        runs.awaitDone(runs.begin(Layout.ALPHA, "BACKUP", "archive", List.of()), Cluster.SETTLE);

        try (Connection standby = open(cluster, Layout.BETA);
                Statement statement = standby.createStatement();
                ResultSet sum = statement.executeQuery("SELECT SUM(id) FROM notes")) {
            sum.next();
            assertEquals(500_500, sum.getLong(1));
        }
        cluster.apply();
        cluster.awaitNormal();
    }

    private static Connection open(Cluster cluster, String node) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:h2:file:" + cluster.layout().data(node).resolve("h2/notes"), "sa", "");
    }
}
