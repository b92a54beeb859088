package io.understudy.backup.preflight;

import io.understudy.backup.set.SetFolder;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.copy.ClientFit;
import io.understudy.core.copy.HostFacts;
import io.understudy.core.copy.HostFacts.Database;
import io.understudy.core.copy.HostFacts.Engine;
import io.understudy.core.copy.HostFacts.Program;
import io.understudy.core.copy.HostFacts.Room;
import io.understudy.node.access.NodeAccess;
import io.understudy.os.threads.Threads;
import io.understudy.storage.StorageEngine;
import io.understudy.storage.registry.StorageEngines;
import io.understudy.storage.snapshot.ClientPrograms;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Finds out what this node says of itself. Engines and disks that hang cost the limit and are told
 * as unknown; whoever hangs for good keeps one of a few threads, never the caller.
 */
final class HostLook implements AutoCloseable {
    private static final int MAX_QUEUED = 10_000;

    /** The limit for everything together on a node that runs. */
    static final Duration LIMIT = Duration.ofSeconds(15);

    private static final System.Logger LOG = System.getLogger(HostLook.class.getName());
    private static final int THREADS = 4;

    private final NodeAccess access;
    private final EngineSource engines;
    private final int port;
    private final Duration limit;
    private final ThreadPoolExecutor threads;

    /**
     * @param port at which this node takes sets in
     * @param limit for everything together
     */
    HostLook(NodeAccess access, EngineSource engines, int port, Duration limit) {
        this.access = access;
        this.engines = engines;
        this.port = port;
        this.limit = limit;
        this.threads =
                Threads.shrinking(
                        "understudy-preflight-" + access.node().name(), THREADS, MAX_QUEUED);
    }

    /** Looks at this host and asks the engines of all databases of a plan. */
    HostFacts facts(CopyPlan plan) throws InterruptedException {
        long end = access.nanos().getAsLong() + limit.toNanos();
        Future<Room> backup = threads.submit(() -> room(plan.backupPath()));
        Future<Room> restore = threads.submit(() -> room(plan.restorePath()));
        Map<String, Future<List<Program>>> finds = new HashMap<>();
        for (ColdDatabase database : plan.databases()) {
            for (String name : programsOf(database).names()) {
                finds.computeIfAbsent(
                        name, n -> threads.submit(() -> programsOf(database).versions(n)));
            }
        }
        Map<String, List<Program>> programs = new HashMap<>();
        for (String name : finds.keySet()) {
            List<Program> none = List.of(new Program(name, null));
            programs.put(name, result(finds.get(name), end, why -> none));
        }
        List<Future<Database>> asked = new ArrayList<>();
        for (ColdDatabase database : plan.databases()) {
            asked.add(threads.submit(() -> ask(database, programs)));
        }
        List<Database> databases = new ArrayList<>();
        for (ColdDatabase database : plan.databases()) {
            Future<Database> answer = asked.get(databases.size());
            databases.add(result(answer, end, why -> silent(database, programs, why)));
        }
        OperatingSystem system = OperatingSystem.current();
        return new HostFacts(
                system.name(),
                system.release(),
                system.architecture(),
                access.version(),
                port,
                result(backup, end, why -> new Room(plan.backupPath(), null)),
                result(restore, end, why -> new Room(plan.restorePath(), null)),
                databases);
    }

    private Room room(String path) throws IOException {
        return new Room(path, SetFolder.usableBytes(access.data().resolve(path).toAbsolutePath()));
    }

    private Database ask(ColdDatabase database, Map<String, List<Program>> programs) {
        try {
            Engine engine = engines.facts(database);
            List<Program> fit =
                    programsOf(database).names().stream()
                            .map(name -> ClientFit.best(programs.get(name), engine))
                            .toList();
            return new Database(database.name(), engine, null, fit);
        } catch (EngineException e) {
            return silent(database, programs, e.failure().whole());
        }
    }

    /** Returns what is known of a database whose engine does not answer. */
    private static Database silent(
            ColdDatabase database, Map<String, List<Program>> programs, Phrase why) {
        List<Program> newest =
                programsOf(database).names().stream()
                        .map(name -> programs.get(name).get(0))
                        .toList();
        return new Database(database.name(), null, why, newest);
    }

    /**
     * Waits for what is looked for.
     *
     * @param otherwise makes the result of why there is none
     */
    private <T> T result(Future<T> look, long end, Function<Phrase, T> otherwise)
            throws InterruptedException {
        try {
            long left = Math.max(0, end - access.nanos().getAsLong());
            return look.get(left, TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            look.cancel(true);
            threads.purge();
            return otherwise.apply(Phrase.of("backup.no-answer-within", limit.toMillis()));
        } catch (ExecutionException e) {
            LOG.log(System.Logger.Level.WARNING, "A part of the preflight failed", e);
            return otherwise.apply(Phrase.cause(e));
        }
    }

    /** Interrupts what still looks. */
    @Override
    public void close() {
        threads.shutdownNow();
    }

    private static ClientPrograms programsOf(ColdDatabase database) {
        return StorageEngines.of(database)
                .map(StorageEngine::clientPrograms)
                .orElse(ClientPrograms.NONE);
    }
}
