package io.understudy.storage.contract;

import io.understudy.core.node.NodeName;
import io.understudy.storage.postgresql.SharedBinaries;
import io.understudy.storage.replica.BaseBackups;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.snapshot.Sql;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** A synchronous pair of the bundled PostgreSQL, shop/app, for the tests of other modules. */
public final class BundledPair implements AutoCloseable {
    private final EnginePair pair;
    private long epoch = 1;

    public BundledPair(Path directory) throws Exception {
        pair = new EnginePair(directory, (home, port) -> Optional.empty());
        pair.install();
        pair.pair();
    }

    private EnginePair.Node primary() {
        return epoch % 2 == 1 ? pair.alpha : pair.beta;
    }

    public BaseBackups backups(NodeName node) {
        return (node.value().equals("alpha") ? pair.alpha : pair.beta).engine.backups();
    }

    public List<String> sql(String statement) throws Exception {
        return primary().sql(statement);
    }

    /** Runs a statement as the superuser. */
    public void administer(String statement) throws SQLException {
        DatabasePlace place = primary().place;
        try (Connection connection =
                DriverManager.getConnection(
                        "jdbc:postgresql://%s:%d/postgres"
                                .formatted(place.host(), place.database().port()),
                        place.superuser(),
                        place.passwordFor().apply("superuser"))) {
            Sql.execute(connection, statement);
        }
    }

    public Path data() {
        return primary().data();
    }

    /** Kills the primary, brings it back as the standby, and returns the new primary. */
    public NodeName failOver() throws Exception {
        EnginePair.Node former = primary();
        former.kill();
        epoch++;
        primary().promote(epoch);
        former.follow(epoch, 0);
        primary().makeSynchronous(epoch);
        return NodeName.of(former == pair.alpha ? "beta" : "alpha");
    }

    /** Returns the directory of the server's programs. */
    public static String programs() throws Exception {
        return SharedBinaries.get().directory().toString();
    }

    @Override
    public void close() throws IOException {
        pair.close();
    }
}
