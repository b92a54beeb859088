package io.understudy.storage.postgresql;

import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/** Gives the other node its copy of a running primary, one at a time: the newest request counts. */
final class Seeding {

    private static final Duration ANSWER = Duration.ofSeconds(5);

    private final DatabasePlace place;
    private final CopyDirectory directory;
    private final Sessions own;
    private final Optional<PostgresAdoption> adoption;
    private final ReentrantLock seeding = new ReentrantLock();
    private final AtomicLong requests = new AtomicLong();

    Seeding(
            DatabasePlace place,
            CopyDirectory directory,
            Sessions own,
            Optional<PostgresAdoption> adoption) {
        this.adoption = adoption;
        this.place = place;
        this.directory = directory;
        this.own = own;
    }

    /** Writes a copy; the primary keeps from now on what that needs to follow it. */
    void write(OutputStream out) throws DatabaseException, InterruptedException {
        long request = requests.incrementAndGet();
        if (!seeding.tryLock(ANSWER.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new DatabaseException("storage.still-copying", place);
        }
        try (Connection connection = own.open(ANSWER)) {
            Slot.keep(
                    own,
                    place.peer()
                            .orElseThrow(
                                    () -> new DatabaseException("storage.no-second-node", place)),
                    ANSWER);
            if (adoption.isPresent()) {
                adoption.get().configuration().send(out);
            }
            new SeedWriter(directory.data(), () -> request == requests.get(), out)
                    .write(connection);
        } catch (IOException | SQLException e) {
            throw new DatabaseException("storage.not-seeded", place, e);
        } finally {
            seeding.unlock();
        }
    }
}
