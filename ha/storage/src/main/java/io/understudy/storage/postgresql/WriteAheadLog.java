package io.understudy.storage.postgresql;

import io.understudy.os.files.PrivateFiles;
import io.understudy.os.io.Streams;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.replica.ChangeLog;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.PhrasedIOException;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import java.util.zip.CheckedOutputStream;

/**
 * Reads byte ranges of pg_wal, which a replication slot keeps. Unlike an archive_command this needs
 * no restart and no segment switch, and leaves that setting to the site.
 *
 * <p>A piece has the timeline, its history file, the segment size, and ranges: the name of a
 * segment, an offset, a length and the bytes. An empty name ends it.
 */
record WriteAheadLog(DatabasePlace place, Path data, Sessions own) implements ChangeLog {
    /** Outside the names of the standbys' slots. */
    static final String SLOT = "understudybackup";

    private static final Duration ANSWER = Duration.ofSeconds(10);
    private static final int FLUSH_ATTEMPTS = 100;
    private static final int CHECKED_BYTES = 64;

    /**
     * @param checksum of the bytes before it: two histories may share a timeline's number
     */
    private record Position(int timeline, LogPosition end, long checksum) {
        static Position parse(String text) {
            String[] words = text.split(" ");
            return new Position(
                    Integer.parseInt(words[0]),
                    LogPosition.parse(words[1]),
                    Long.parseLong(words[2]));
        }

        @Override
        public String toString() {
            return timeline + " " + end + " " + checksum;
        }
    }

    /** The segments of the server's present history. */
    private record Segments(Path directory, long size, UpstreamState state) {
        /** A timeline's first segment begins with a copy of its parent's. */
        int timeline(long segment) {
            return state.history().ends().entrySet().stream()
                    .filter(end -> end.getValue().value() / size > segment)
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElse(state.timeline());
        }

        Path file(long segment) {
            long perFile = (1L << 32) / size;
            return directory.resolve(
                    "%08X%08X%08X"
                            .formatted(timeline(segment), segment / perFile, segment % perFile));
        }

        Position at(long end) throws IOException {
            long segment = (end - 1) / size;
            long length = Math.min(CHECKED_BYTES, end - segment * size);
            CRC32 checksum = new CRC32();
            copy(
                    segment,
                    end - segment * size - length,
                    length,
                    new CheckedOutputStream(OutputStream.nullOutputStream(), checksum));
            return new Position(timeline(segment), new LogPosition(end), checksum.getValue());
        }

        boolean has(Position position) throws IOException {
            try {
                return Verdict.endFor(position.timeline(), state)
                                .filter(end -> !position.end().isAfter(end))
                                .isPresent()
                        && at(position.end().value()).checksum() == position.checksum();
            } catch (NoSuchFileException recycled) {
                return false;
            }
        }

        void copy(long segment, long offset, long length, OutputStream out) throws IOException {
            try (InputStream in = Files.newInputStream(file(segment))) {
                in.skipNBytes(offset);
                Streams.copy(in, length, out);
            }
            // A recycled segment is renamed before it is overwritten.
            Files.size(file(segment));
        }
    }

    private Segments segments() throws SQLException, IOException {
        try (Sessions log = Sessions.ownLog(place)) {
            return new Segments(
                    data.resolve("pg_wal"),
                    ControlFile.read(data).segment(),
                    UpstreamState.ask(log, ANSWER));
        }
    }

    @Override
    public String position() throws DatabaseException, InterruptedException {
        try {
            commit();
            Segments segments = segments();
            return segments.at(segments.state().flushed().value()).toString();
        } catch (IOException | SQLException e) {
            throw failed(e);
        }
    }

    /**
     * Puts a commit on disk: recovery knows that it has reached a time only from a later commit. An
     * empty transaction is flushed in the background, and does not wait for the standby.
     */
    private void commit() throws SQLException, InterruptedException {
        own.run(ANSWER, connection -> Queries.text(connection, "SELECT pg_current_xact_id()"));
        String end =
                own.run(
                                ANSWER,
                                connection ->
                                        Queries.text(
                                                connection, "SELECT pg_current_wal_insert_lsn()"))
                        .orElseThrow();
        for (int attempt = 1; attempt <= FLUSH_ATTEMPTS; attempt++) {
            if (own.run(
                    ANSWER,
                    connection ->
                            Queries.truth(
                                    connection,
                                    "SELECT pg_current_wal_flush_lsn() >= '" + end + "'"))) {
                return;
            }
            TimeUnit.MILLISECONDS.sleep(10L * attempt);
            // The position may be after the header of a page that is still empty.
            own.run(ANSWER, connection -> Queries.text(connection, "SELECT pg_current_xact_id()"));
        }
        throw new SQLTimeoutException("the log is not flushed up to " + end);
    }

    @Override
    public End read(String from, OutputStream out) throws DatabaseException, InterruptedException {
        try {
            commit();
            Segments segments = segments();
            Position start = Position.parse(from);
            if (!segments.has(start)) {
                throw new GapException(place);
            }
            long flushed = segments.state().flushed().value();
            long most =
                    (start.end().value() + Math.max(PIECE_BYTES, segments.size()))
                            / segments.size()
                            * segments.size();
            write(segments, start, Math.min(flushed, most), new DataOutputStream(out));
            return new End(segments.at(Math.min(flushed, most)).toString(), flushed <= most);
        } catch (NoSuchFileException recycled) {
            throw new GapException(place);
        } catch (IOException | SQLException e) {
            throw failed(e);
        }
    }

    private static void write(Segments segments, Position start, long end, DataOutputStream out)
            throws IOException {
        int timeline = segments.state().timeline();
        long size = segments.size();
        byte[] history =
                timeline == 1
                        ? new byte[0]
                        : Files.readAllBytes(
                                segments.directory().resolve(TimelineHistory.fileName(timeline)));
        out.writeInt(timeline);
        out.writeInt(history.length);
        out.write(history);
        out.writeLong(size);
        long first = start.end().value() / size;
        for (long segment = first; segment * size < end; segment++) {
            long offset =
                    segment == first && segments.timeline(segment) == start.timeline()
                            ? start.end().value() % size
                            : 0;
            long length = Math.min(size, end - segment * size) - offset;
            out.writeUTF(segments.file(segment).getFileName().toString());
            out.writeLong(offset);
            out.writeLong(length);
            segments.copy(segment, offset, length, out);
        }
        out.writeUTF("");
        out.flush();
    }

    /**
     * What a piece has added.
     *
     * @param begin where its first range begins
     */
    record Staged(int timeline, LogPosition begin) {}

    /** Adds a piece to the pg_wal of a restored copy. */
    static Staged stage(InputStream piece, Path directory, CopyDirectory owner) throws IOException {
        DataInputStream in = new DataInputStream(piece);
        int timeline = in.readInt();
        byte[] history = in.readNBytes(in.readInt());
        if (history.length > 0) {
            owner.replace(
                    directory.resolve(TimelineHistory.fileName(timeline)), history, "rw-------");
        }
        long size = in.readLong();
        long begin = 0;
        for (String name = in.readUTF(); !name.isEmpty(); name = in.readUTF()) {
            if (!name.matches("[0-9A-F]{24}")) {
                throw new PhrasedIOException("storage.stream-damaged");
            }
            try (FileChannel segment =
                    FileChannel.open(
                            directory.resolve(name),
                            Set.of(
                                    StandardOpenOption.CREATE,
                                    StandardOpenOption.WRITE,
                                    LinkOption.NOFOLLOW_LINKS),
                            PrivateFiles.NEW_FILE)) {
                if (segment.size() < size) {
                    segment.write(ByteBuffer.allocate(1), size - 1);
                    owner.own(directory.resolve(name));
                }
                segment.position(in.readLong());
                if (begin == 0) {
                    begin =
                            LogPosition.beginOf(name.substring(8), size).value()
                                    + segment.position();
                }
                Streams.copy(in, in.readLong(), Channels.newOutputStream(segment));
            }
        }
        return new Staged(timeline, new LogPosition(begin));
    }

    @Override
    public boolean hold(String position) throws DatabaseException {
        try {
            Segments segments = segments();
            Position held = Position.parse(position);
            if (!segments.has(held)) {
                return false;
            }
            if (!ChangeLog.mayHold(segments.state().flushed().value() - held.end().value(), data)) {
                release();
                return true;
            }
            LogPosition kept = new LogPosition(held.end().value() - 1);
            own.run(
                    ANSWER,
                    connection -> {
                        Slot.keep(connection, SLOT);
                        return Queries.text(
                                connection,
                                "SELECT pg_replication_slot_advance(slot_name, '%2$s')::text FROM pg_replication_slots WHERE slot_name = '%1$s' AND restart_lsn < '%2$s'"
                                        .formatted(SLOT, kept));
                    });
            return true;
        } catch (IOException | SQLException e) {
            throw failed(e);
        }
    }

    @Override
    public void release() throws DatabaseException {
        try {
            own.run(
                    ANSWER,
                    connection ->
                            Queries.text(
                                    connection,
                                    "SELECT pg_drop_replication_slot(slot_name)::text FROM pg_replication_slots WHERE slot_name = '"
                                            + SLOT
                                            + "'"));
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    private DatabaseException failed(Exception cause) {
        return new DatabaseException("storage.log-not-read", place, cause);
    }
}
