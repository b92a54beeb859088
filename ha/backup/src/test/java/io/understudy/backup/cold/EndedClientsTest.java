package io.understudy.backup.cold;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.testing.LoopbackNode;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.view.EventView;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.SnapshotsContract;
import io.understudy.storage.snapshot.server.RealMaria;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that left a transaction open in a MariaDB database of the standby. */
@Tag("servers")
@Tag("full")
class EndedClientsTest {

    @TempDir Path data;

    @Test
    void anEventNamesTheClientThatHadToGiveWay() throws Exception {
        try (RealMaria server = new RealMaria();
                LoopbackNode node =
                        new LoopbackNode(LoopbackNode.BETA, LoopbackNode.freePort(), data)) {
            server.create("open_db");
            server.run("open_db", "CREATE TABLE t (i INT)");
            Access access = server.access("open_db");
            SnapshotsContract.copy(server.engine(), access, Beside.INCOMING);
            server.engine().swap(access, client -> {});
            ColdDatabase database =
                    new ColdDatabase(
                            "open_db",
                            ColdDatabase.Engine.MARIADB,
                            access.host(),
                            access.port(),
                            access.user(),
                            Optional.of(
                                    Files.writeString(data.resolve("password"), access.password())
                                            .toString()),
                            true,
                            true,
                            true,
                            List.of());
            node.groups = List.of(ColdScheduleTest.group(7, database));
            node.active = Optional.of(LoopbackNode.ALPHA);
            Places places = new Places(node);
            RestoreWork restore =
                    new RestoreWork(node, places, new LiveRecord(data.resolve("live")));
            try (Connection reader = server.connect("open_db");
                    Statement statement = reader.createStatement()) {
                reader.setAutoCommit(false);
                statement.executeQuery("SELECT * FROM t").close();
                restore.back(places.find(ColdScheduleTest.IMC, "open_db").orElseThrow());
            }
            assertEquals(
                    List.of("COPY_CLIENTS_ENDED"),
                    node.events.stream().map(EventView::code).toList());
            String told = node.events.get(0).details().get("clients");
            assertTrue(told.startsWith("user 'open_db' from "), told);
        }
    }
}
