package io.understudy.storage.mariadb;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.host.child.Children;
import io.understudy.host.process.Child;
import io.understudy.host.process.ChildKind;
import io.understudy.host.process.Launch;
import io.understudy.os.process.CommandResult;
import io.understudy.os.process.ProcessId;
import io.understudy.os.process.ProcessTree;
import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.data.CopyProcesses;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The server process: started read-only as a guarded child of this node. */
public final class MariaDbServer {

    static final Pattern VERSION = Pattern.compile("Ver (\\d+)\\.(\\d+)\\.(\\d+)\\S*MariaDB");

    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration KILL_LIMIT = Duration.ofSeconds(3);
    private static final int LOG_TAIL_BYTES = 16 * 1024;

    private final DatabasePlace place;
    private final AdoptedServer host;
    private final Children children;
    private final MariaDbSettings settings;

    private final Connections own;
    private final PeerTrust trust;
    private final OwnAccounts accounts;
    private volatile Optional<Child> child = Optional.empty();
    private volatile Optional<SiteOptions> options = Optional.empty();
    private volatile String listensAt = "";

    /** Prepares the files of the stopped server, and returns further options. */
    interface Arguments {
        List<String> prepare() throws IOException;
    }

    /** Ends a wait early by throwing. */
    public interface Cancellation {
        void check() throws DatabaseException;
    }

    MariaDbServer(
            DatabasePlace place,
            AdoptedServer host,
            Children children,
            Connections own,
            Dialect dialect,
            PeerTrust trust) {
        this.trust = trust;
        this.place = place;
        this.host = host;
        this.children = children;
        this.own = own;
        this.settings = new MariaDbSettings(place, host, dialect);

        this.accounts = new OwnAccounts(place, settings, this, own);
    }

    Dialect dialect() {
        return settings.dialect();
    }

    public MariaDbSettings settings() {
        return settings;
    }

    OwnAccounts accounts() {
        return accounts;
    }

    boolean isRunning() {
        return child.filter(Child::isAlive).isPresent();
    }

    boolean listensAsConfigured() {
        return !isRunning() || listensAt.equals(place.listenAddresses());
    }

    /** Returns the site's options as they were at the start. */
    SiteOptions options() {
        return options.orElseThrow();
    }

    void kind(ChildKind kind) {
        child.ifPresent(running -> children.kind(running, kind));
    }

    /**
     * Starts the server and returns when it accepts connections.
     *
     * @param arguments further options for this start
     */
    void start(ChildKind kind, Arguments arguments, Duration limit, Cancellation cancellation)
            throws DatabaseException, IOException, InterruptedException {
        children.endLeftover(place.instance(), key());
        host.takeOver();
        kill();
        if (!CopyProcesses.serversIn(host.layout().data()).isEmpty()) {
            throw new DatabaseException("storage.killed-server-hangs", place);
        }
        long deadline = System.nanoTime() + limit.toNanos();
        String program = host.layout().program(dialect().programs().server()).toString();
        options = Optional.of(settings.write(acceptsAddressList(program)));
        listensAt = place.listenAddresses();

        List<String> command =
                new ArrayList<>(List.of(program, "--defaults-file=" + settings.file()));
        command.addAll(arguments.prepare());
        Child started = children.start(place.instance(), key(), launch(command), kind);
        child = Optional.of(started);
        try {
            awaitReady(started, deadline, cancellation);
        } catch (DatabaseException e) {
            kill();
            throw e;
        }
    }

    /** Only MariaDB before 10.11 does not. */
    private boolean acceptsAddressList(String program) throws IOException, InterruptedException {
        Matcher version =
                VERSION.matcher(
                        run(List.of(program, "--no-defaults", "--version"), Connections.USUAL_LIMIT)
                                .output());
        return !version.find()
                || Integer.parseInt(version.group(1)) * 100 + Integer.parseInt(version.group(2))
                        >= 1011;
    }

    private void awaitReady(Child started, long deadline, Cancellation cancellation)
            throws DatabaseException, IOException, InterruptedException {
        while (true) {
            cancellation.check();
            try {
                own.rows(Duration.ofSeconds(2), "SELECT 1");
                accounts.remember();
                return;
            } catch (SQLException notYet) {
                boolean ended = started.awaitEnd(POLL);
                if (ended || System.nanoTime() - deadline > 0) {
                    Phrase why = ended ? Phrase.plain(lastError()) : Phrase.cause(notYet);
                    throw new DatabaseException(
                            Phrase.of("heard.mariadb-no-start", place, why, log()), notYet);
                }
            }
        }
    }

    /** Returns the file to which the server writes its errors. */
    Path log() {
        return options.flatMap(site -> site.get("log_error"))
                .filter(file -> file.startsWith("/"))
                .map(Path::of)
                .orElse(place.log());
    }

    /** Returns the last error in the node's log of the server and its tools. */
    String lastError() throws IOException {
        return lastError(place.log());
    }

    static String lastError(Path log) throws IOException {
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(Math.max(0, Files.size(log) - LOG_TAIL_BYTES));
            return new String(in.readNBytes(LOG_TAIL_BYTES), UTF_8)
                    .lines()
                    .filter(
                            line ->
                                    line.matches("(?i).*(error|failed).*")
                                            && !line.endsWith("Aborting"))
                    .reduce("it has ended", (earlier, later) -> later);
        }
    }

    /**
     * Shuts the server down, and kills it when the limit passes. Returns whether it ended cleanly.
     */
    boolean shutDown(Duration limit) throws DatabaseException, InterruptedException {
        boolean clean = false;
        own.close();
        if (isRunning()) {
            Child stopping = child.orElseThrow();
            stopping.identity().terminate();
            clean = stopping.awaitEnd(limit) && stopping.exitStatus() == 0;
        }
        if (!clean) {
            kill();
        }
        return clean;
    }

    /** Kills every server in the data directory; one that hangs in the kernel counts as dead. */
    void kill() throws DatabaseException, InterruptedException {
        if (child.isPresent()) {
            child.get().kill();
        }
        own.close();
        long deadline = System.nanoTime() + KILL_LIMIT.toNanos();
        for (List<ProcessId> left = processes(); ProcessTree.canAct(left); left = processes()) {
            if (System.nanoTime() - deadline > 0) {
                throw new DatabaseException("storage.cannot-kill", place, left.get(0).pid());
            }
            for (ProcessId process : left) {
                ProcessTree.kill(process);
            }
        }
    }

    private List<ProcessId> processes() throws DatabaseException {
        try {
            return new CopyProcesses(host.directory()).all();
        } catch (IOException e) {
            throw new DatabaseException("storage.processes-unknown", place, e);
        }
    }

    /** Runs a program to its end, as the owner of the data. */
    CommandResult run(List<String> command, Duration limit)
            throws IOException, InterruptedException {
        return children.run(launch(command), "", limit);
    }

    /**
     * Runs SQL without Understudy's account: as this node's user, with ~/.my.cnf if there is one,
     * or else as the owner of the data. A usual installation lets both in through the socket.
     */
    void runThroughSocket(String sql) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                host.layout().program(dialect().programs().client()).toString(),
                                "--batch",
                                "--protocol=socket"));
        options()
                .get("socket")
                .ifPresent(
                        socket -> command.add("--socket=" + host.layout().data().resolve(socket)));
        Launch asNode =
                new Launch(
                        place.toString(),
                        command,
                        Map.of("HOME", System.getProperty("user.home")),
                        false,
                        Path.of("/"),
                        place.log(),
                        Optional.empty());
        CommandResult result = children.run(asNode, sql, Connections.USUAL_LIMIT);
        if (!result.succeeded()
                && !children.run(launch(command), sql, Connections.USUAL_LIMIT).succeeded()) {
            throw new IOException(
                    place + ": " + (result.timedOut() ? "timeout" : result.lastLine()));
        }
    }

    /** Starts a program that streams data, as the owner of the data. */
    public Process pipe(List<String> command) throws IOException, InterruptedException {
        return children.pipe(launch(command));
    }

    private String key() {
        return "database." + place.name();
    }

    private Launch launch(List<String> command) {
        return new Launch(
                place.toString(),
                command,
                Map.of("LC_ALL", "C"),
                false,
                Path.of("/"),
                place.log(),
                host.layout().account());
    }

    PeerTrust trust() {
        return trust;
    }
}
