package io.understudy.storage.mariadb;

import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The binary log of MariaDB, which can translate an offset into GTIDs. */
final class MariaDbBinaryLog extends BinaryLog {
    private static final String SNAPSHOT = "SHOW GLOBAL STATUS LIKE 'Binlog_snapshot%'";

    /** The end of the last transaction that is committed, and so has reached the standby. */
    private record Committed(String file, long offset) {}

    private final CommitTimes times =
            new CommitTimes(
                    new CommitTimes.End() {
                        @Override
                        public long position() throws SQLException {
                            Committed end = committed();
                            return CommitTimes.position(end.file(), end.offset());
                        }

                        @Override
                        public long millis() throws SQLException {
                            return Long.parseLong(
                                    own.value(
                                            "SELECT CAST(unix_timestamp(now(3)) * 1000 AS SIGNED)"));
                        }
                    });

    MariaDbBinaryLog(DatabasePlace place, AdoptedServer host, Connections own) {
        super(place, host, own);
    }

    @Override
    public String position() throws DatabaseException {
        try {
            times.keep();
            Committed end = committed();
            return position(end.file(), end.offset());
        } catch (IOException | SQLException e) {
            throw failed(e);
        }
    }

    private Committed committed() throws SQLException {
        Map<String, String> status = own.variables(Connections.USUAL_LIMIT, SNAPSHOT);
        return new Committed(
                status.get("Binlog_snapshot_file"),
                Long.parseLong(status.get("Binlog_snapshot_position")));
    }

    private String position(String file, long offset) throws IOException, SQLException {
        String gtids =
                own.rows(
                                Duration.ofMinutes(5),
                                "SELECT binlog_gtid_pos(%s, %d) gtids"
                                        .formatted(Connections.literal(file), offset))
                        .get(0)
                        .get("gtids");
        if (gtids.isEmpty()) {
            throw new PhrasedIOException("storage.no-gtid");
        }
        return host.id() + " " + gtids;
    }

    @Override
    public End read(String from, OutputStream out) throws DatabaseException {
        try {
            times.keep();
            Committed end = committed();
            GtidPosition start = GtidPosition.parse(gtids(from));
            // With the server's ID, a GTID shows that this is the history in which it was read.
            Set<String> unseen = new HashSet<>(List.of(gtids(from).split(",")));
            long bytes = 0;
            for (Path file : filesFrom(from)) {
                String name = file.getFileName().toString();
                if (bytes > PIECE_BYTES && unseen.isEmpty()) {
                    return new End(position(name, BinlogEvents.MAGIC.length), false);
                }
                boolean last = DataFiles.number(name) >= DataFiles.number(end.file());
                long length = name.equals(end.file()) ? end.offset() : Files.size(file);
                copy(file, length, start, unseen, out);
                bytes += length;
                if (last && unseen.isEmpty()) {
                    return new End(position(name, length), true);
                }
            }
            throw new GapException(place);
        } catch (NoSuchFileException purged) {
            throw new GapException(place);
        } catch (IOException | SQLException e) {
            throw failed(e);
        }
    }

    private void copy(
            Path file, long length, GtidPosition start, Set<String> unseen, OutputStream out)
            throws IOException {
        try (InputStream in = open(file)) {
            BinlogEvents events = new BinlogEvents(in, length - BinlogEvents.MAGIC.length);
            boolean wanted = false;
            for (long offset = BinlogEvents.MAGIC.length; events.next(); offset += events.size()) {
                if (events.beginsTransaction()) {
                    events.postpone(
                            times.notBefore(
                                    CommitTimes.position(file.getFileName().toString(), offset)));
                }
                if (events.beginsTransaction() || events.listsGtids()) {
                    events.gtids().forEach(unseen::remove);
                    wanted = !start.covers(events.position());
                }
                if (events.type() == BinlogEvents.FORMAT || (wanted && !events.describesFile())) {
                    events.copyTo(out);
                }
            }
        }
    }
}
