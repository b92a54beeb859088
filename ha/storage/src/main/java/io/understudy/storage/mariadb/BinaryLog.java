package io.understudy.storage.mariadb;

import io.understudy.os.files.DurableFile;
import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.replica.ChangeLog;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.PhrasedIOException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Reads the binary log by GTID, because files and offsets differ between the nodes. A position is
 * the copy's lineage and its GTIDs. A piece is a sequence of events.
 */
public abstract class BinaryLog implements ChangeLog {
    protected final DatabasePlace place;
    protected final AdoptedServer host;
    protected final Connections own;

    protected BinaryLog(DatabasePlace place, AdoptedServer host, Connections own) {
        this.place = place;
        this.host = host;
        this.own = own;
    }

    /** Returns the number of the oldest file that {@link #hold} keeps. */
    static long heldFile(DatabasePlace place) throws IOException {
        return DurableFile.hasContent(holdFile(place))
                ? Long.parseLong(Files.readString(holdFile(place)))
                : Long.MAX_VALUE;
    }

    private static Path holdFile(DatabasePlace place) {
        return place.root().resolve("held-binlog");
    }

    protected static String gtids(String position) {
        return position.substring(position.indexOf(' ') + 1);
    }

    /** Returns the files from the one in which a position lies; none if that is gone. */
    protected List<Path> filesFrom(String position) throws IOException, SQLException {
        if (!position.startsWith(host.id() + " ")) {
            return List.of();
        }
        GtidPosition wanted = GtidPosition.parse(gtids(position));
        List<Path> files = new DataFiles(host.directory()).logs(DataFiles.BINLOG);
        for (int i = files.size() - 1; i >= 0; i--) {
            if (beginning(files.get(i)).filter(wanted::covers).isPresent()) {
                return files.subList(i, files.size());
            }
        }
        return List.of();
    }

    protected static Optional<GtidPosition> beginning(Path file) throws IOException {
        try (InputStream in = open(file)) {
            BinlogEvents events =
                    new BinlogEvents(in, Files.size(file) - BinlogEvents.MAGIC.length);
            while (events.next()) {
                if (events.type() == BinlogEvents.ENCRYPTION) {
                    throw new PhrasedIOException("storage.binlog-encrypted");
                } else if (events.listsGtids()) {
                    return Optional.of(events.position());
                }
            }
            return Optional.empty();
        }
    }

    protected static InputStream open(Path file) throws IOException {
        InputStream in = new BufferedInputStream(Files.newInputStream(file), 64 * 1024);
        if (Arrays.equals(in.readNBytes(BinlogEvents.MAGIC.length), BinlogEvents.ENCRYPTED_MAGIC)) {
            in.close();
            throw new PhrasedIOException("storage.binlog-encrypted");
        }
        return in;
    }

    @Override
    public boolean hold(String position) throws DatabaseException {
        try {
            List<Path> files = filesFrom(position);
            if (files.isEmpty()
                    || !GtidPosition.parse(own.value(own.translate("SELECT @@gtid_binlog_pos")))
                            .covers(GtidPosition.parse(gtids(position)))) {
                return false;
            }
            long first = DataFiles.number(files.get(0).toString());
            if (!ChangeLog.mayHold(
                    files.stream().mapToLong(file -> file.toFile().length()).sum(),
                    host.layout().data())) {
                release();
            } else if (first != heldFile(place)) {
                DurableFile.replace(
                        holdFile(place), Long.toString(first).getBytes(StandardCharsets.US_ASCII));
            }
            return true;
        } catch (IOException | SQLException e) {
            throw failed(e);
        }
    }

    @Override
    public void release() throws DatabaseException {
        try {
            Files.deleteIfExists(holdFile(place));
        } catch (IOException e) {
            throw failed(e);
        }
    }

    protected final DatabaseException failed(Exception cause) {
        return new DatabaseException("storage.log-not-read", place, cause);
    }
}
