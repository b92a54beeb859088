package io.understudy.storage.mysql;

import io.understudy.storage.snapshot.SnapshotsContract;
import io.understudy.storage.snapshot.server.RealMySql;
import org.junit.jupiter.api.Tag;

/** Cold standby of MySQL 8.4. */
@Tag("servers")
@Tag("full")
class MySqlSnapshotsTest extends SnapshotsContract {
    MySqlSnapshotsTest() throws Exception {
        super(new RealMySql());
    }
}
