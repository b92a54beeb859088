package io.understudy.storage.restore;

import io.understudy.host.child.Children;
import io.understudy.host.child.GuardLink;
import io.understudy.host.process.Child;
import io.understudy.host.process.Enclosure;
import io.understudy.host.process.EnclosureMaker;
import io.understudy.host.process.Launch;
import io.understudy.host.process.Spawner;
import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.os.process.CommandResult;
import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.adoption.ConfigurationFiles;
import io.understudy.storage.adoption.ServerKind;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.data.Retention;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A backup of a database that is restored beside the live one. It needs no node, and its processes
 * end with this one. Call {@link #unpack}, {@link #addLog} and {@link #recover} in this order; then
 * {@link #open} or {@link #install}.
 */
public abstract class RestoredCopy implements AutoCloseable {
    protected static final String HOST = "127.0.0.1";

    /** For replaying the log, and for reading everything once. */
    protected static final Duration LIMIT = Duration.ofHours(24);

    private static final long RESERVE_BYTES = 256L << 20;
    private static final Duration STOP_LIMIT = Duration.ofMinutes(10);

    protected final DatabasePlace place;
    protected final RestoreOptions options;
    protected final Children children;
    protected final Optional<AdoptedServer> host;
    protected final CopyDirectory live;

    /** Holds the data directory, the settings and the log of the restore. */
    protected final Path work;

    protected final Path data;

    private final Spawner spawner = new Spawner();
    private volatile Optional<Child> server = Optional.empty();

    /**
     * The access to an opened copy on loopback, with a password of its own.
     *
     * @param command connects a user to it
     */
    public record Login(int port, String user, String password, String command) {
        @Override
        public String toString() {
            return command;
        }
    }

    protected RestoredCopy(DatabasePlace place, ServerKind kind, RestoreOptions options)
            throws DatabaseException, IOException {
        this.place = place;
        this.options = options;
        children =
                new Children(
                        place.data().resolve("run"),
                        spawner,
                        GuardLink.none(),
                        EnclosureMaker.marks("restore", place.data()));
        host =
                place.isAdopted()
                        ? Optional.of(new AdoptedServer(place, kind, children))
                        : Optional.empty();
        live = host.isPresent() ? host.get().directory() : CopyDirectory.bundled(place.root());
        work = live.data().resolveSibling(live.data().getFileName() + options.suffix());
        data = work.resolve("data");
    }

    /** Unpacks what {@code BaseBackups.copy} wrote, in place of an earlier restore. */
    public final void unpack(InputStream backup)
            throws DatabaseException, IOException, InterruptedException {
        live.prepare();
        DurableFile.removeTree(work);
        Files.createDirectory(work);
        Files.setPosixFilePermissions(work, PosixFilePermissions.fromString("rwx--x--x"));
        live.own(Files.createDirectory(data, PrivateFiles.NEW_DIRECTORY));
        read(backup);
    }

    protected abstract void read(InputStream backup)
            throws DatabaseException, IOException, InterruptedException;

    /** Adds the next piece that {@code ChangeLog.read} wrote, from before the backup's start on. */
    public final void addLog(InputStream piece) throws IOException {
        long usable = Files.getFileStore(work).getUsableSpace();
        if (usable < RESERVE_BYTES) {
            throw new PhrasedIOException(
                    new Failure(
                            Phrase.of(
                                    "heard.backup-no-space",
                                    work,
                                    usable >> 20,
                                    RESERVE_BYTES >> 20),
                            Phrase.of("backup.free-space")),
                    null);
        }
        stage(piece);
    }

    protected abstract void stage(InputStream piece) throws IOException;

    /** Replays the log, and returns the tables that the backup has left empty. */
    public abstract List<String> recover()
            throws DatabaseException, IOException, InterruptedException;

    /** Starts a server on the copy; port 0 is any free one. */
    public abstract Login open(int port)
            throws DatabaseException, IOException, InterruptedException;

    /** Reads every table of the opened copy. */
    public abstract void check(Login login)
            throws DatabaseException, IOException, InterruptedException;

    /**
     * Stops the copy and makes it the live database, which must not run. What it replaces is set
     * aside. The other node's copy cannot follow it, and is rebuilt.
     */
    public final void install() throws DatabaseException, IOException, InterruptedException {
        prepareInstall();
        if (host.isPresent()) {
            host.get().takeOver();
            if (!live.exists()) {
                new ConfigurationFiles(host.get().layout())
                        .install(configuration(), live.configurationBackup());
            }
        }
        DurableFile.removeTree(live.incoming());
        Files.move(data, live.incoming());
        live.install(Retention.PERMANENT);
    }

    /** Does the slow part of {@link #install} while the live database still runs. */
    public final void prepareInstall() throws DatabaseException, IOException, InterruptedException {
        stop();
        makeLive();
        DurableFile.syncFileSystem(data);
    }

    /** Prepares the stopped copy for its first start as the primary. Repeatable. */
    protected abstract void makeLive() throws DatabaseException, IOException, InterruptedException;

    /** Returns the site's configuration files that came with the backup. */
    protected abstract List<ConfigurationFiles.Sent> configuration();

    /** Returns the data directory of the copy. */
    public final Path directory() {
        return data;
    }

    /** Waits for the end of the opened server, and returns whether it has ended. */
    public final boolean awaitEnd(Duration limit) throws InterruptedException {
        return server.isEmpty() || server.get().awaitEnd(limit);
    }

    /** Returns the wanted port, or any for 0; throws if it is taken. */
    public static int freePort(int wanted) throws IOException {
        try (ServerSocket socket = new ServerSocket(wanted, 1, InetAddress.getByName(HOST))) {
            return socket.getLocalPort();
        }
    }

    /** Stores a new password where only this process's account reads it. */
    protected final Path savePassword(String password) throws IOException {
        Path file = work.resolve("password");
        DurableFile.replace(file, (password + "\n").getBytes(StandardCharsets.US_ASCII));
        return file;
    }

    protected final Child start(List<String> command) throws IOException, InterruptedException {
        Child started = spawner.start(launch(command), Enclosure.none());
        server = Optional.of(started);
        return started;
    }

    /** Stops the server in order, and throws if it had to be killed. */
    protected final void stop() throws DatabaseException, IOException, InterruptedException {
        Optional<Child> running = server.filter(Child::isAlive);
        if (running.isPresent()) {
            running.get().signal(stopSignal());
            if (!running.get().awaitEnd(STOP_LIMIT)) {
                running.get().kill();
                throw new DatabaseException("storage.took-too-long", STOP_LIMIT.toMinutes());
            }
        }
    }

    protected abstract String stopSignal();

    /** Runs a program to its end, as the owner of the data. */
    protected final CommandResult run(List<String> command, String input)
            throws IOException, InterruptedException {
        return children.run(launch(command), input, LIMIT);
    }

    protected static void require(CommandResult result) throws DatabaseException {
        if (!result.succeeded()) {
            throw new DatabaseException(
                    result.timedOut()
                            ? Phrase.of("storage.took-too-long", LIMIT.toMinutes())
                            : Phrase.plain(result.lastLine()));
        }
    }

    protected final Launch launch(List<String> command) {
        return new Launch(
                place.toString(),
                command,
                Map.of("LC_ALL", "C"),
                false,
                Path.of("/"),
                log(),
                live.account());
    }

    protected final Path log() {
        return work.resolve("log");
    }

    /** Ends the server and deletes the copy, unless it was installed. */
    @Override
    public final synchronized void close() throws IOException {
        try {
            if (server.filter(Child::isAlive).isPresent()) {
                server.get().signal(stopSignal());
                server.get().end(Duration.ofSeconds(5));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            spawner.close();
        }
        DurableFile.removeTree(work);
    }
}
