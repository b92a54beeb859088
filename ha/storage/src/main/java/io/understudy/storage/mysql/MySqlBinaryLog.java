package io.understudy.storage.mysql;

import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.mariadb.BinaryLog;
import io.understudy.storage.mariadb.BinlogEvents;
import io.understudy.storage.mariadb.Connections;
import io.understudy.storage.mariadb.GtidPosition;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The binary log of MySQL. A transaction counts once it is executed, and so has reached the
 * standby.
 */
final class MySqlBinaryLog extends BinaryLog {
    MySqlBinaryLog(DatabasePlace place, AdoptedServer host, Connections own) {
        super(place, host, own);
    }

    /** Returns the transactions in a file and in the files before it. */
    static GtidPosition logged(Path file) throws IOException {
        List<String> gtids = new ArrayList<>();
        try (InputStream in = open(file)) {
            BinlogEvents events =
                    new BinlogEvents(in, Files.size(file) - BinlogEvents.MAGIC.length);
            while (events.next()) {
                if (events.beginsTransaction() || events.listsGtids()) {
                    gtids.addAll(events.gtids());
                }
            }
        }
        return GtidPosition.parse(String.join(",", gtids));
    }

    private GtidPosition executed() throws SQLException {
        return GtidPosition.parse(own.value("SELECT @@gtid_executed"));
    }

    private String position(GtidPosition gtids) throws IOException {
        return host.id() + " " + gtids.asSet();
    }

    @Override
    public String position() throws DatabaseException {
        try {
            return position(executed());
        } catch (IOException | SQLException e) {
            throw failed(e);
        }
    }

    /** The files do not list what a clone has brought. */
    @Override
    protected List<Path> filesFrom(String position) throws IOException, SQLException {
        return GtidPosition.parse(gtids(position))
                        .covers(GtidPosition.parse(own.value("SELECT @@gtid_purged")))
                ? super.filesFrom(position)
                : List.of();
    }

    @Override
    public End read(String from, OutputStream out) throws DatabaseException {
        try {
            GtidPosition start = GtidPosition.parse(gtids(from));
            GtidPosition end = executed();
            List<Path> files = filesFrom(from);
            if (files.isEmpty() || !end.covers(start)) {
                throw new GapException(place);
            }
            long bytes = 0;
            for (Path file : files) {
                Optional<GtidPosition> before = beginning(file).filter(end::covers);
                if (bytes > PIECE_BYTES && before.isPresent()) {
                    return new End(
                            position(
                                    GtidPosition.parse(start.asSet() + "," + before.get().asSet())),
                            false);
                }
                bytes += copy(file, gtid -> end.covers(gtid) && !start.covers(gtid), out);
            }
            return new End(position(end), true);
        } catch (NoSuchFileException purged) {
            throw new GapException(place);
        } catch (IOException | SQLException e) {
            throw failed(e);
        }
    }

    private static long copy(Path file, Predicate<GtidPosition> selected, OutputStream out)
            throws IOException {
        long length = Files.size(file);
        try (InputStream in = open(file)) {
            BinlogEvents events = new BinlogEvents(in, length - BinlogEvents.MAGIC.length);
            boolean wanted = false;
            while (events.next()) {
                if (events.beginsTransaction()) {
                    wanted = selected.test(events.position());
                }
                if (events.type() == BinlogEvents.FORMAT || (wanted && !events.describesFile())) {
                    events.copyTo(out);
                }
            }
        }
        return length;
    }
}
