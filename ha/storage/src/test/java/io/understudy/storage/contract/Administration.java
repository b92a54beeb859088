package io.understudy.storage.contract;

import static io.understudy.storage.contract.EnginePair.LIMIT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.Wait;
import io.understudy.host.process.StopMode;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Runs an administrator's tasks on a pair in a seeded order, between failovers and switchovers,
 * while clients write. It reacts to the engines' facts as the recovery does.
 */
final class Administration {

    private static final String ROWS = "SELECT id FROM items ORDER BY id";

    private final EnginePair pair;
    private final long seed;
    private final List<String> history = new ArrayList<>();
    private EnginePair.Node active;
    private EnginePair.Node standby;
    private long epoch = 1;

    /** Something that is done to one node's server. */
    interface Work {
        void on(EnginePair.Node node) throws Exception;
    }

    /** Work for the active node or the standby. */
    record Task(String name, boolean onStandby, Work work) {
        static Task sql(boolean onStandby, String sql) {
            return new Task(sql, onStandby, node -> node.site().admin(sql));
        }
    }

    Administration(EnginePair pair, long seed) {
        this.pair = pair;
        this.seed = seed;
        this.active = pair.alpha;
        this.standby = pair.beta;
    }

    /** Runs each task once, and a restart of either server. */
    void run(List<Task> given) throws Exception {
        List<Task> tasks = new ArrayList<>(given);
        tasks.add(new Task("restart", false, this::restart));
        tasks.add(new Task("restart", true, this::restart));
        Random random = new Random(seed);
        Collections.shuffle(tasks, random);
        try (Writers writers = new Writers(pair)) {
            for (Task task : tasks) {
                writers.awaitProgress();
                history.add(task.name() + (task.onStandby() ? " on the standby" : ""));
                task.work().on(task.onStandby() ? standby : active);
                switch (random.nextInt(4)) {
                    case 0 -> switchOver();
                    case 1 -> failOver();
                    default -> history.add("no move");
                }
                assertEquals(Set.of(), writers.missingOn(active));
                awaitInSync();
            }
            failOver();
            assertEquals(Set.of(), writers.missingOn(active));
            awaitInSync();
        } catch (Exception | AssertionError e) {
            throw new IllegalStateException("seed " + seed + " after " + history + ": " + e, e);
        }
        Wait.until(
                "equal copies with seed " + seed,
                LIMIT,
                () -> active.sql(ROWS).equals(standby.sql(ROWS)));
    }

    /** As after a package update. */
    private void restart(EnginePair.Node node) throws Exception {
        active.engine.replicate(new Epoch(epoch), ReplicationMode.ASYNCHRONOUS, LIMIT);
        node.engine.stop(new Epoch(epoch), StopMode.ORDERLY, LIMIT);
        node.restartNode();
        if (node == active) {
            node.promote(epoch);
        }
        awaitInSync();
    }

    /** Comes before the nodes have noticed anything, so the standby still counts as in sync. */
    private void failOver() throws Exception {
        history.add("failover");
        EnginePair.Node failed = active;
        failed.kill();
        promoteStandby();
        failed.restartNode();
    }

    private void switchOver() throws Exception {
        history.add("switchover");
        active.engine.prepareStop(new Epoch(epoch), LIMIT);
        active.engine.stop(new Epoch(epoch), StopMode.ORDERLY, LIMIT);
        promoteStandby();
    }

    private void promoteStandby() throws Exception {
        EnginePair.Node former = active;
        active = standby;
        standby = former;
        active.promote(++epoch);
    }

    private void awaitInSync() throws Exception {
        // Long enough for the periodic repairs.
        for (int look = 0; look < 5; look++) {
            pair.skip(Duration.ofSeconds(1));
            assertEquals(DatabaseRole.PRIMARY, active.engine.observe().role());
            standby.engine.observe();
            TimeUnit.MILLISECONDS.sleep(100);
        }
        Wait.until("the primary", LIMIT, () -> active.engine.observe().problem().isEmpty());
        DatabaseFacts replica = standby.engine.observe();
        if (replica.role() != DatabaseRole.STANDBY || replica.problem().isPresent()) {
            active.engine.replicate(new Epoch(epoch), ReplicationMode.ASYNCHRONOUS, LIMIT);
            Future<StandbyResult> follows = pair.workers.submit(() -> standby.follow(epoch, 0));
            while (!follows.isDone()) {
                active.engine.observe();
                TimeUnit.MILLISECONDS.sleep(200);
            }
            history.add(follows.get().reason().orElse(Phrase.plain("follows")).toString());
        }
        active.makeSynchronous(epoch);
    }
}
