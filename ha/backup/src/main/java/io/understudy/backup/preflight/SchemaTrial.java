package io.understudy.backup.preflight;

import io.understudy.backup.source.ScratchDatabases;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerRefusal;
import io.understudy.cluster.peer.PeerRequest;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.copy.Finding;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.node.access.NodeAccess;
import io.understudy.os.threads.Threads;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.storage.snapshot.Snapshots;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Takes the schema of each database through dump, load and check, as the first night would: the
 * standby fetches it from the node that serves and loads it into a database of its own, which it
 * drops again. No row is read, and what is live is not touched.
 */
final class SchemaTrial implements AutoCloseable {
    private static final int MAX_QUEUED = 10_000;

    /** The time that all databases together may take. */
    static final Duration LIMIT = Duration.ofSeconds(40);

    private static final System.Logger LOG = System.getLogger(SchemaTrial.class.getName());

    /** Where the standby is asked to try. */
    private static final PeerEndpoint<Wish, Outcome> TRY =
            PeerEndpoint.call("/copies/trial", Wish.class, Outcome.class);

    /** Where the node that serves gives a schema. */
    private static final PeerEndpoint<Wanted, InputStream> OUTLINE =
            PeerEndpoint.stream("/copies/outline", Wanted.class);

    /** The first byte of what is given: a schema, or why there is none. */
    private static final int SCHEMA = 'S';

    /** Release f481223b sends this and an English sentence instead of failing the stream. */
    private static final int PROBLEM = 'P';

    /** A schema of ten thousand tables has some 10 MB. */
    private static final int MOST_BYTES = 64 * 1024 * 1024;

    private final NodeAccess access;
    private final EngineSource source;
    private final ThreadPoolExecutor thread;

    /** Answers other nodes from now on. */
    SchemaTrial(NodeAccess access, EngineSource source) {
        this.access = access;
        this.source = source;
        this.thread = Threads.shrinking("understudy-trial-" + access.node().name(), 1, MAX_QUEUED);
        access.server().handle(TRY, this::answer);
        access.server().handleStream(OUTLINE, this::give);
    }

    private Outcome answer(PeerRequest<Wish> request) throws Exception {
        Wish wish = request.body();
        Map<String, Phrase> found = problems(request.from(), wish.instance(), wish.databases());
        return new Outcome(Phrase.english(found), found);
    }

    /** On the wire: which databases are to be tried. */
    private record Wish(InstanceName instance, List<String> databases) {}

    /** On the wire: whose schema is wanted. */
    private record Wanted(InstanceName instance, String database) {}

    /** On the wire: by database, what went wrong; empty text: nothing. */
    private record Outcome(Map<String, String> problems, Map<String, Phrase> messages) {

        Map<String, Phrase> coded() {
            Map<String, Phrase> all = new LinkedHashMap<>();
            Phrase.merged(problems, messages)
                    .forEach(
                            (database, why) ->
                                    all.put(
                                            database,
                                            why instanceof Phrase phrase
                                                    ? phrase
                                                    : Phrase.plain(why.toString())));
            return all;
        }
    }

    /**
     * Has the standby try the databases of an instance.
     *
     * @param from the node that serves it
     * @param standby the other one; one of the two is this node
     * @return by database what went wrong, with what to do; empty text: nothing. One for which
     *     there was no time is missing
     */
    Finding<Map<String, Phrase>> of(
            InstanceName instance, List<String> databases, NodeName from, NodeName standby) {
        if (standby.equals(access.node().name())) {
            try {
                return Finding.of(problems(from, instance, databases));
            } catch (PeerRefusal e) {
                return Finding.none(Phrase.cause(e));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Finding.none(Phrase.of("backup.node-stopping"));
            }
        }
        Duration limit = LIMIT.plusSeconds(2);
        Wish wish = new Wish(instance, databases);
        CompletionStage<Outcome> asked = access.client().call(standby, TRY, wish, limit);
        return PeerProbe.await(standby, asked).map(Outcome::coded);
    }

    private Map<String, Phrase> problems(NodeName from, InstanceName instance, List<String> names)
            throws PeerRefusal, InterruptedException {
        long end = access.nanos().getAsLong() + LIMIT.toNanos();
        Map<String, Phrase> problems = new LinkedHashMap<>();
        for (String name : names) {
            ColdDatabase database = database(instance, name);
            Future<Phrase> trial = thread.submit(() -> problem(from, instance, database));
            try {
                long left = Math.max(0, end - access.nanos().getAsLong());
                problems.put(name, trial.get(left, TimeUnit.NANOSECONDS));
            } catch (TimeoutException e) {
                trial.cancel(true);
                return problems;
            } catch (ExecutionException e) {
                LOG.log(System.Logger.Level.WARNING, "the trial of " + name + " ended", e);
                problems.put(name, Phrase.cause(e));
            }
        }
        return problems;
    }

    private ColdDatabase database(InstanceName instance, String name) throws PeerRefusal {
        return access.groups().stream()
                .flatMap(g -> g.instances().stream())
                .filter(i -> i.name().equals(instance))
                .flatMap(i -> i.copies().stream())
                .flatMap(plan -> plan.database(name).stream())
                .findFirst()
                .orElseThrow(
                        () ->
                                new PeerRefusal(
                                        Phrase.of(
                                                "backup.peer-lacks-database",
                                                access.node().name(),
                                                name,
                                                instance)));
    }

    private Phrase problem(NodeName from, InstanceName instance, ColdDatabase database) {
        Wanted wanted = new Wanted(instance, database.name());
        try (InputStream in = access.client().open(from, OUTLINE, wanted, LIMIT)) {
            int kind = in.read();
            if (kind == PROBLEM) {
                return Phrase.plain(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
            if (kind != SCHEMA) {
                return Phrase.of("backup.no-schema", from, database.name());
            }
            take(database, in);
            return Phrase.plain("");
        } catch (EngineException e) {
            return e.failure().whole();
        } catch (IOException e) {
            Phrase why = Phrase.cause(e);
            return why.key().equals("peer.stream-failed")
                            && why.values().get(1) instanceof Phrase there
                    ? there
                    : Phrase.of("backup.schema-interrupted", from, why);
        }
    }

    private void take(ColdDatabase database, InputStream schema)
            throws EngineException, IOException {
        Snapshots engine = source.engine(database);
        Access target = source.access(database);
        ScratchDatabases scratch = new ScratchDatabases(access.data(), database, engine, target);
        scratch.claim(Beside.TRIAL);
        try {
            try (LoadingDump load = engine.load(target, Beside.TRIAL)) {
                try {
                    schema.transferTo(load.content());
                } catch (IOException e) {
                    // An engine that gave up has closed its end; it says why when asked.
                    LOG.log(System.Logger.Level.DEBUG, "the load took no more", e);
                }
                load.finish();
            }
            engine.rows(target, Beside.TRIAL);
        } finally {
            scratch.drop(Beside.TRIAL);
        }
    }

    /** Gives a schema whole or not at all: half of one would look like a fault of who loads it. */
    private void give(PeerRequest<Wanted> request, OutputStream out) throws Exception {
        Wanted wanted = request.body();
        ColdDatabase database = database(wanted.instance(), wanted.database());
        ByteArrayOutputStream schema = new ByteArrayOutputStream();
        schema.write(SCHEMA);
        try (Dump dump = source.engine(database).outline(source.access(database))) {
            byte[] content = dump.content().readNBytes(MOST_BYTES + 1);
            if (content.length > MOST_BYTES) {
                throw new EngineException(
                        Phrase.of("heard.copy-definitions", database.name()),
                        Phrase.of("heard.do-by-hand"));
            }
            dump.finish();
            schema.write(content);
        } catch (EngineException e) {
            throw new PhrasedException(e.failure().whole(), e);
        }
        schema.writeTo(out);
    }

    /** Interrupts a trial that is under way. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
