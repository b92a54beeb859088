package io.understudy.storage.postgresql.snapshot;

import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.ClientProgram;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.Scratch;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The beginning of a dump that comes in, with its whole table of contents: kept in a file until
 * {@code pg_restore} has read that, so that it can be read several times. For one thread; {@link
 * #close} may be called by any.
 */
final class DumpHead implements AutoCloseable {

    private static final Duration END = Duration.ofMinutes(5);

    private final Path file;
    private final Path list;
    private final OutputStream kept;
    private final ClientProgram reader;
    private final Access access;

    DumpHead(Access access, Path pgRestore, Scratch scratch) throws EngineException {
        this.access = access;
        this.file = scratch.file("head.dump");
        this.list = scratch.file("list");
        try {
            this.kept = Files.newOutputStream(file);
        } catch (IOException e) {
            throw PostgresTrouble.unwritable(file, e);
        }
        List<String> arguments = List.of("--create", "--list");
        this.reader = ClientProgram.filtering(pgRestore, arguments, Map.of(), list, scratch);
    }

    /**
     * Takes what comes next.
     *
     * @return whether more is wanted; false: the table of contents is whole, or no dump at all
     */
    boolean write(byte[] bytes, int offset, int length) throws IOException {
        kept.write(bytes, offset, length);
        try {
            reader.input().write(bytes, offset, length);
            return true;
        } catch (IOException ended) {
            // It has read what it wanted, or says why not when it is asked.
            return false;
        }
    }

    /** Returns the entries of the table of contents, a line each. */
    List<String> entries() throws EngineException {
        try {
            kept.close();
            Optional<String> complaint = reader.finish(END);
            if (complaint.isPresent()) {
                throw PostgresTrouble.of(
                        access,
                        "heard.copy-reading",
                        "pg_restore",
                        access.database(),
                        complaint.get());
            }
            // Names are in the encoding of the dump; what is asked of a line is in ASCII.
            return Files.readAllLines(list, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw PostgresTrouble.unwritable(file, e);
        }
    }

    /** Returns the file, which may hold some of the data too. */
    Path file() {
        return file;
    }

    @Override
    public void close() {
        reader.close();
    }
}
