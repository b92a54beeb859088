package io.understudy.systemtests.copy;

import io.understudy.systemtests.Await;
import io.understudy.systemtests.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A database server as an operator has it on a node, of which Understudy is only a client: a
 * foreground child of this process, with files of its own. Not thread safe, but for {@link #open}.
 */
public abstract class EngineServer implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final boolean ROOT = System.getProperty("user.name").equals("root");

    private final Path directory;
    private final String account;
    private final String host;
    private final int port;
    private final String password;
    private Optional<Process> process = Optional.empty();
    private Optional<Process> guard = Optional.empty();

    /**
     * @param directory where its files go; it exists and is empty
     * @param account whose processes it consists of if this one is root's
     * @param host the address on which it listens
     * @param password the administrator's
     */
    EngineServer(Path directory, String account, String host, int port, String password) {
        this.directory = directory;
        this.account = account;
        this.host = host;
        this.port = port;
        this.password = password;
    }

    /** Makes the files of an empty server. */
    abstract void make() throws IOException;

    /** Returns the command that runs it in the foreground. */
    abstract List<String> command();

    /** Returns the signal that ends it in good order, without waiting for clients. */
    abstract String endSignal();

    /** Returns its administrator. */
    abstract String administrator();

    /** Returns the JDBC address of a database; empty: the one where administrators connect. */
    abstract String url(String database);

    /**
     * Makes a database and its user, who owns it and may make, rename and drop databases beside it.
     * What is there already stays.
     */
    abstract void create(String database, String user, String userPassword) throws SQLException;

    /** Drops a database and those that a restore left beside it, with all that is connected. */
    abstract void drop(String database) throws SQLException;

    /** Returns the address on which it listens. */
    public final String host() {
        return host;
    }

    /** Returns the port on which it listens. */
    public final int port() {
        return port;
    }

    /** Returns where its files are. */
    final Path directory() {
        return directory;
    }

    final String password() {
        return password;
    }

    /** Runs a program of the engine to its end, under the engine's account. */
    final void run(List<String> words) throws IOException {
        Path log = directory.resolve("make.log");
        Process made = builder(words).redirectOutput(log.toFile()).start();
        try {
            boolean ended = made.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS);
            if (!ended || made.exitValue() != 0) {
                throw new IOException(words.get(0) + " fails: " + Files.readString(log).strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            made.destroyForcibly();
        }
    }

    private ProcessBuilder builder(List<String> words) {
        List<String> as =
                ROOT
                        ? List.of(
                                "setpriv",
                                "--reuid=" + account,
                                "--regid=" + account,
                                "--clear-groups",
                                "--")
                        : List.of();
        return new ProcessBuilder(Stream.concat(as.stream(), words.stream()).toList())
                .directory(directory.toFile())
                .redirectErrorStream(true);
    }

    /** Writes a file that the engine's account alone reads. */
    final void write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.deleteIfExists(file);
        Files.createFile(
                file,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, text);
        hand(file);
    }

    /** Gives a file to the engine's account. */
    final void hand(Path file) throws IOException {
        if (ROOT) {
            var accounts = file.getFileSystem().getUserPrincipalLookupService();
            Files.setOwner(file, accounts.lookupPrincipalByName(account));
        }
    }

    /** Starts it and waits until it answers. */
    public final void start() {
        if (isRunning()) {
            throw new IllegalStateException(this + " runs already");
        }
        try {
            Path log = directory.resolve("server.log");
            Process server =
                    builder(command())
                            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                            .start();
            process = Optional.of(server);
            // Reads a pipe of ours: its end is ours, however that came.
            guard =
                    Optional.of(
                            new ProcessBuilder(
                                            "/bin/sh",
                                            "-c",
                                            "read -r end; kill -KILL " + server.pid())
                                    .redirectErrorStream(true)
                                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                                    .start());
            Await.until(this + " answers", LIMIT, this::lastWords, this::answers);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean answers() {
        if (!isRunning()) {
            throw new AssertionError(this + " ended: " + lastWords());
        }
        try (Connection connection = administer("")) {
            return connection.isValid(1);
        } catch (SQLException notYet) {
            return false;
        }
    }

    private String lastWords() {
        try {
            List<String> lines = Files.readAllLines(directory.resolve("server.log"));
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 8), lines.size()));
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns whether it runs. */
    public final boolean isRunning() {
        return process.filter(Process::isAlive).isPresent();
    }

    /** Stops it in good order; clients are disconnected. */
    public final void stop() {
        process.filter(Process::isAlive).ifPresent(p -> Host.signal(endSignal(), p.pid()));
        awaitEnd();
    }

    /** Kills all its processes at once, as if the power of its host failed. */
    public final void kill() {
        TreeMap<Long, String> all = Host.processesOf(directory);
        if (!all.isEmpty()) {
            Host.signal("KILL", all.keySet().stream().mapToLong(Long::longValue).toArray());
        }
        awaitEnd();
    }

    private void awaitEnd() {
        try {
            Await.until(
                    this + " ends",
                    LIMIT,
                    this::lastWords,
                    () -> !isRunning() && Host.processesOf(directory).isEmpty());
        } finally {
            guard.ifPresent(Process::destroyForcibly);
            guard = Optional.empty();
        }
    }

    /** Opens a connection of the administrator; an empty name means no database in particular. */
    final Connection administer(String database) throws SQLException {
        return open(database, administrator(), password);
    }

    /** Opens a connection of a user. */
    final Connection open(String database, String user, String userPassword) throws SQLException {
        Properties properties = new Properties();
        properties.setProperty("user", user);
        properties.setProperty("password", userPassword);
        return DriverManager.getConnection(url(database), properties);
    }

    /** Carries out statements one after another, outside of a transaction. */
    static void execute(Connection connection, List<String> statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String one : statements) {
                statement.execute(one);
            }
        }
    }

    /** Ends it, in good order if it can; its files stay. */
    @Override
    public final void close() {
        try {
            stop();
        } catch (AssertionError stuck) {
            kill();
            throw stuck;
        }
    }

    @Override
    public final String toString() {
        return getClass().getSimpleName() + " at " + host + ":" + port;
    }
}
