package io.understudy.storage.replica;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/** Keeps on disk how far the standby of this primary has come, until this copy follows. */
public final class ConfirmedPosition {

    private static final System.Logger LOG = System.getLogger(ConfirmedPosition.class.getName());
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Path file;
    private final PeriodicTask task;

    /** Gives the standby's position; empty unless this is a primary to which it is attached. */
    public interface Source {
        Optional<String> get() throws IOException, SQLException;
    }

    public ConfirmedPosition(DatabasePlace place, Executor workers, LongSupplier nanos) {
        file = place.root().resolve("confirmed");
        task = new PeriodicTask(INTERVAL, workers, nanos);
    }

    /** Does not block. */
    public void updateIfDue(Source source) {
        task.startIfDue(() -> update(source));
    }

    private synchronized void update(Source source) {
        try {
            Optional<String> position = source.get();
            if (position.isPresent() && !position.equals(read())) {
                DurableFile.replace(file, position.get().getBytes(ISO_8859_1));
            }
        } catch (IOException | SQLException e) {
            LOG.log(System.Logger.Level.DEBUG, "the standby's position is recorded later", e);
        }
    }

    public Optional<String> read() throws IOException {
        return Files.exists(file)
                ? Optional.of(Files.readString(file, ISO_8859_1))
                : Optional.empty();
    }

    public synchronized void delete() throws IOException {
        if (Files.deleteIfExists(file)) {
            DurableFile.syncDirectory(file.getParent());
        }
    }
}
