package io.understudy.storage.snapshot.server;

import io.understudy.host.process.Child;
import io.understudy.host.process.Enclosure;
import io.understudy.host.process.Launch;
import io.understudy.host.process.Spawner;
import io.understudy.os.process.Account;
import io.understudy.os.process.CommandResult;
import io.understudy.storage.snapshot.Access;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A database server as a child of the test, under an account that it accepts. */
final class Daemon implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final Spawner spawner = new Spawner();
    private final Optional<Account> account;
    final Path directory;
    final int port;
    private Child child;

    /**
     * @param user the account's name where the test runs as root
     */
    Daemon(String user) throws IOException {
        account = Account.isRoot() ? Optional.of(new Account(user, user)) : Optional.empty();
        Path memory = Path.of("/dev/shm");
        directory =
                Files.isWritable(memory)
                        ? Files.createTempDirectory(memory, "understudy-engine-")
                        : Files.createTempDirectory("understudy-engine-");
        if (account.isPresent()) {
            account.get().own(directory);
        }
        port = FreePorts.next();
    }

    /** Returns the same at a port where nobody listens. */
    static Access silent(Access access) {
        return new Access(
                access.database(),
                access.host(),
                1,
                access.user(),
                access.password(),
                access.scratch());
    }

    /** Something that works once the server is up. */
    interface Attempt {
        Connection connect() throws SQLException;
    }

    void command(String... command) throws Exception {
        CommandResult result = spawner.run(launch(command), "", LIMIT);
        if (!result.succeeded()) {
            throw new IOException(String.join(" ", command) + ": " + result.output());
        }
    }

    void start(Attempt attempt, String... command) throws Exception {
        child = spawner.start(launch(command), Enclosure.none());
        long begun = System.nanoTime();
        while (true) {
            try {
                attempt.connect().close();
                return;
            } catch (SQLException notYet) {
                if (!child.isAlive() || System.nanoTime() - begun > LIMIT.toNanos()) {
                    throw new IOException(Files.readString(directory.resolve("log")), notYet);
                }
                TimeUnit.MILLISECONDS.sleep(20);
            }
        }
    }

    void stop(String signal) throws IOException {
        try {
            if (child != null && child.isAlive()) {
                child.signal(signal);
                if (!child.awaitEnd(Duration.ofSeconds(60))) {
                    child.kill();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + child + " ends", e);
        }
    }

    @Override
    public void close() throws IOException {
        stop("KILL");
        spawner.close();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        }
    }

    private Launch launch(String... command) {
        return new Launch(
                command[0],
                List.of(command),
                Map.of("LC_ALL", "C.UTF-8"),
                false,
                directory,
                directory.resolve("log"),
                account);
    }
}
