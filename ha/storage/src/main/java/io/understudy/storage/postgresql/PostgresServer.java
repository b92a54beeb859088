package io.understudy.storage.postgresql;

import io.understudy.host.child.Children;
import io.understudy.host.process.Child;
import io.understudy.host.process.ChildKind;
import io.understudy.host.process.Launch;
import io.understudy.host.process.LogFile;
import io.understudy.os.process.CommandResult;
import io.understudy.os.process.ProcessId;
import io.understudy.os.process.ProcessTree;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.data.CopyProcesses;
import io.understudy.storage.replica.CommandGate;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The server process of one copy: started in the foreground as our child, ended by number. */
final class PostgresServer {

    private static final System.Logger LOG = System.getLogger(PostgresServer.class.getName());

    private static final Duration ANSWER = Duration.ofSeconds(2);
    private static final Duration RELOAD_ANSWER = Duration.ofMillis(500);
    private static final Duration SYNC = Duration.ofMinutes(10);
    private static final Duration LOOK = Duration.ofMillis(3);
    private static final Duration CHECK = Duration.ofSeconds(10);

    /** By signal 9. */
    private static final int KILLED = 128 + 9;

    /** A log may ask for a larger server so many times: each time that its primary grew. */
    private static final int LARGER = 5;

    private final DatabasePlace place;
    private final CopyDirectory directory;
    private final PostgresSettings settings;
    private final PostgresBinaries binaries;
    private final Children children;
    private final CopyProcesses processes;
    private final Sessions own;
    private final CommandGate gate;
    private volatile String listensAt = "";
    private volatile long logged;
    private volatile Optional<Child> child = Optional.empty();

    PostgresServer(
            DatabasePlace place,
            CopyDirectory directory,
            PostgresSettings settings,
            PostgresBinaries binaries,
            Children children,
            Sessions own,
            CommandGate gate) {
        this.place = place;
        this.directory = directory;
        this.settings = settings;
        this.binaries = binaries;
        this.children = children;
        this.processes = new CopyProcesses(directory);
        this.own = own;
        this.gate = gate;
    }

    PostgresBinaries binaries() {
        return binaries;
    }

    boolean running() {
        return child.filter(Child::isAlive).isPresent();
    }

    Optional<Child> child() {
        return child;
    }

    /** Returns whether it listens where it is to listen, or does not run. */
    boolean listensAsConfigured() {
        return !running() || listensAt.equals(place.listenAddresses());
    }

    /**
     * Starts the server and returns when it takes connections. One that ends instead is tried again
     * larger, if its log asks for that, and then with less of what operators set: a mistake there
     * is no reason to serve nobody.
     *
     * @throws ServerEndedException if it does not run with any settings
     */
    void start(ChildKind kind, Duration limit) throws DatabaseException, InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        OperatorSettings operators = settings.operators();
        int larger = 0;
        while (true) {
            try {
                operators.take(this::mistake);
                settings.renewForStart();
                startOnce(kind, deadline, limit);
                operators.started();
                return;
            } catch (ServerEndedException e) {
                gate.checkNotCut();
                boolean over = System.nanoTime() - deadline > 0 || wasKilled();
                if (!over && larger++ < LARGER && settings.isOutgrown()) {
                    continue;
                }
                if (over || e.isPortTaken() || !stepBack(operators, e)) {
                    operators.stepForth();
                    throw e;
                }
            } catch (IOException e) {
                throw new DatabaseException(
                        Phrase.of("storage.cannot-start", place, e, place.log()), e);
            }
        }
    }

    /** One that was killed has refused nothing: it is not wanted any more. */
    private boolean wasKilled() throws InterruptedException {
        Child last = child.orElseThrow();
        return !last.awaitEnd(ANSWER) || last.exitStatus() == KILLED;
    }

    /** Takes over what operators have set since, as far as a running server can. */
    void takeSettings() throws DatabaseException, IOException, InterruptedException {
        settings.operators().take(this::mistake);
        settings.renew();
        reload();
    }

    private boolean stepBack(OperatorSettings operators, ServerEndedException e)
            throws DatabaseException {
        try {
            return operators.stepBack(e.words());
        } catch (IOException unreadable) {
            throw new DatabaseException(
                    Phrase.of("storage.settings-unreadable", place, unreadable), e);
        }
    }

    /** Returns PostgreSQL's first complaint of a file of settings; empty: it has none. */
    private Optional<String> mistake(Path file) throws IOException, InterruptedException {
        String where = directory.settings().toString();
        CommandResult read =
                run(
                        List.of(
                                binaries.postgres().toString(),
                                "-C",
                                "port",
                                "-D",
                                where,
                                "-c",
                                "config_file=" + file),
                        "",
                        CHECK);
        if (read.succeeded()) {
            return Optional.empty();
        }
        return read.output()
                .lines()
                .filter(line -> line.contains(file.toString()) || line.contains("FATAL:"))
                .findFirst()
                .map(line -> line.replaceFirst("^.*?[A-Z]+:\\s+", ""))
                .or(() -> Optional.of("PostgreSQL could not read it: " + read.lastLine()));
    }

    private void startOnce(ChildKind kind, long deadline, Duration limit)
            throws DatabaseException, IOException, InterruptedException {
        clearFormerLife();
        // Read by the server at its start only.
        listensAt = place.listenAddresses();
        LogFile.rotate(place.log());
        logged = Files.exists(place.log()) ? Files.size(place.log()) : 0;
        List<String> command =
                new ArrayList<>(
                        List.of(binaries.postgres().toString(), "-D", directory.data().toString()));
        settings.commandLine().forEach(setting -> command.addAll(List.of("-c", setting)));
        Child started =
                children.start(place.instance(), "database." + place.name(), launch(command), kind);
        child = Optional.of(started);
        awaitReady(started, deadline, limit);
    }

    /** Returns what to throw where the server started last has ended by itself. */
    ServerEndedException ended(Phrase how) {
        return ServerEndedException.of(
                Phrase.of("storage.subject", place, how), place.log(), logged);
    }

    /** Says that the process now serves, or no longer does. */
    void kind(ChildKind kind) {
        child.ifPresent(running -> children.kind(running, kind));
    }

    /**
     * Makes the server read its settings again; it does so soon after this returns. Asked by a
     * session that is open already: for a signal a process would have to be started, which takes
     * tens of milliseconds on a busy host, and clients wait for a promotion.
     */
    void reload() throws DatabaseException, InterruptedException {
        if (child.isEmpty()) {
            return;
        }
        try {
            own.run(
                    RELOAD_ANSWER,
                    connection -> Queries.text(connection, "SELECT pg_reload_conf()"));
        } catch (SQLException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "{0} takes no session and is sent a signal ({1})",
                    place,
                    e.getMessage());
            signal(child.get(), "HUP");
        }
    }

    /** Returns what stops the server in order; empty if there is none, or none can be made. */
    Optional<StopSignals> readyToStop() {
        Optional<Child> now = child.filter(Child::isAlive);
        if (now.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(StopSignals.of(now.get().identity()));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the signal to stop is sent when it is due", e);
            return Optional.empty();
        }
    }

    /** Tells whether a server that stops has written all that it ever will. */
    interface Done {
        boolean now() throws IOException;
    }

    /** As {@link #stopInOrder(Optional, Duration, Done)}, with nothing made ready. */
    boolean stopInOrder(Duration limit) throws DatabaseException, InterruptedException {
        return stopInOrder(Optional.empty(), limit, () -> false);
    }

    /**
     * Asks the server to end its sessions, write everything and give it to the standby; kills it
     * when {@code limit} passes.
     *
     * @param ready from {@link #readyToStop}, if that was called beforehand
     * @param done from then on it need not be polite any more
     * @return whether it ended by itself, well
     */
    boolean stopInOrder(Optional<StopSignals> ready, Duration limit, Done done)
            throws DatabaseException, InterruptedException {
        if (!running()) {
            kill();
            return false;
        }
        Child stopping = child.orElseThrow();
        if (ready.isEmpty() || !ready.get().stop().send()) {
            signal(stopping, StopSignals.STOP);
        }
        long deadline = System.nanoTime() + limit.toNanos();
        boolean over = false;
        while (!stopping.awaitEnd(LOOK) && System.nanoTime() - deadline < 0) {
            if (!over && ready.isPresent() && isDone(done)) {
                over = ready.get().leave().send();
            }
        }
        // One that ends by itself has waited for all that it started.
        if (stopping.hasEnded() && (over || stopping.exitStatus() == 0)) {
            return true;
        }
        kill();
        return false;
    }

    private boolean isDone(Done done) {
        try {
            return done.now();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "{0} is waited for ({1})", place, e.getMessage());
            return false;
        }
    }

    /**
     * Kills every process that works in the copy's directory, whoever started it. What hangs in the
     * kernel, as on a disk that does not answer, and has been killed there counts as dead: it
     * acknowledges nothing any more. Nothing is started beside it.
     */
    void kill() throws DatabaseException, InterruptedException {
        Optional<String> segment = sharedSegment();
        if (child.isPresent()) {
            child.get().kill();
        }
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);
        List<ProcessId> left = processes();
        while (ProcessTree.canAct(left)) {
            if (System.nanoTime() - deadline > 0) {
                throw new DatabaseException("storage.cannot-kill", place, left.get(0).pid());
            }
            for (ProcessId process : left) {
                ProcessTree.kill(process);
            }
            left = processes();
        }
        if (!left.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0}: process {1} is killed and hangs in the kernel; check the disk",
                    place,
                    Long.toString(left.get(0).pid()));
        } else if (segment.isPresent()) {
            release(segment.get());
        }
    }

    /** Returns whether a process of the copy runs, or will: neither ended nor doomed. */
    boolean canAct() throws DatabaseException {
        return child.filter(Child::canAct).isPresent() || ProcessTree.canAct(processes());
    }

    private List<ProcessId> processes() throws DatabaseException {
        try {
            return processes.all();
        } catch (IOException e) {
            throw new DatabaseException("storage.processes-unknown", place, e);
        }
    }

    /**
     * Returns the System V segment of a server that lives at this moment; of a dead one the number
     * may be another's by now. A killed server leaves it behind; the next one on the same directory
     * removes it, but a copy that is made anew has another directory.
     */
    private Optional<String> sharedSegment() {
        try {
            return running()
                    ? PostmasterFile.read(directory.data()).segment(child.orElseThrow().pid())
                    : Optional.empty();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "reading postmaster.pid of " + place, e);
            return Optional.empty();
        }
    }

    private void release(String segment) throws InterruptedException {
        try {
            run(List.of("ipcrm", "-m", segment), "", ANSWER);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "removing a killed server's segment", e);
        }
    }

    /** Runs one of PostgreSQL's programs on {@code data} to its end. */
    CommandResult run(List<String> command, String input, Duration limit)
            throws IOException, InterruptedException {
        return children.run(launch(command), input, limit);
    }

    /** Runs a program until it ends or the command is cut short. Its errors go into the log. */
    void runCancellable(List<String> command, Duration limit)
            throws DatabaseException, IOException, InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        Process process = children.pipe(launch(command));
        try {
            while (!process.waitFor(20, TimeUnit.MILLISECONDS)) {
                gate.checkNotCut();
                if (System.nanoTime() - deadline > 0) {
                    throw new DatabaseException("storage.took-too-long", limit.toMinutes());
                }
            }
            if (process.exitValue() != 0) {
                throw new DatabaseException(
                        Phrase.of("command.status", process.exitValue(), command.get(0)));
            }
        } finally {
            process.destroyForcibly();
        }
    }

    /** Writes everything under {@code path} to disk: one call instead of one for each file. */
    void syncToDisk(Path path) throws DatabaseException, IOException, InterruptedException {
        CommandResult synced = run(List.of("sync", "-f", path.toString()), "", SYNC);
        if (!synced.succeeded()) {
            throw new DatabaseException("storage.copy-not-synced", place, synced.lastLine());
        }
    }

    private Launch launch(List<String> command) {
        return new Launch(
                place.toString(),
                command,
                // Its messages are read, also those from before lc_messages is in force.
                Map.of("LC_ALL", "C"),
                false,
                Path.of("/"),
                place.log(),
                directory.account());
    }

    private void signal(Child process, String signal)
            throws DatabaseException, InterruptedException {
        try {
            process.signal(signal);
        } catch (IOException e) {
            throw new DatabaseException("storage.failed", place, e);
        }
    }

    private void awaitReady(Child started, long deadline, Duration limit)
            throws DatabaseException, InterruptedException, IOException {
        ReplayDeadline replay = new ReplayDeadline(deadline, System::nanoTime);
        while (!PostmasterFile.read(directory.data()).ready(started.pid())) {
            if (!started.isAlive()) {
                throw ended(Phrase.of("storage.did-not-start"));
            }
            if (replay.hasPassed(() -> ReplayDeadline.segmentOf(started.pid()))) {
                kill();
                throw ServerEndedException.late(
                        Phrase.of("storage.not-ready", place, limit.toMillis()),
                        place.log(),
                        logged);
            }
            try {
                gate.checkNotCut();
            } catch (DatabaseException e) {
                kill();
                throw e;
            }
            TimeUnit.MILLISECONDS.sleep(5);
        }
    }

    /**
     * Ends processes of a former life and removes their lock. PostgreSQL takes a zombie for a
     * living postmaster and would refuse to start; the proof that nobody lives is that no process
     * works in the directory.
     */
    private void clearFormerLife() throws IOException, DatabaseException, InterruptedException {
        children.endLeftover(place.instance(), "database." + place.name());
        if (settings.adoption().isPresent()) {
            settings.adoption().get().beforeStart();
        }
        List<ProcessId> left = processes.all();
        if (!left.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0}: {1} processes of an earlier run still run and are ended",
                    place,
                    left.size());
            kill();
            requireNoneDoomed();
        }
        Optional<Long> former = PostmasterFile.read(directory.data()).pid();
        if (former.isEmpty()) {
            return;
        }
        long pid = former.get();
        Optional<ProcessId> holder = ProcessId.of(pid);
        if (holder.isPresent() && processes.has(pid)) {
            throw new DatabaseException("storage.still-held", place, pid, directory.data());
        }
        PostmasterFile.delete(directory.data());
    }

    /**
     * Refuses where a killed process still hangs: it may yet finish a write, and whoever writes
     * beside it hangs too.
     */
    void requireNoneDoomed() throws DatabaseException, IOException {
        List<ProcessId> left = processes.all().stream().filter(ProcessId::isDoomed).toList();
        if (!left.isEmpty()) {
            throw new DatabaseException("storage.killed-process-hangs", place, left.get(0).pid());
        }
    }
}
