package io.understudy.core.recovery;

import static io.understudy.core.recovery.Bench.ALPHA;
import static io.understudy.core.recovery.Bench.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.core.files.DirectoryFacts;
import io.understudy.core.ledger.Reason;
import io.understudy.core.timing.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Files that are older than max-lag prevent a takeover, and leave the databases synchronous. */
class LateFilesTest {

    private static final Duration RECENT = Duration.ofSeconds(1);
    private static final Duration LATE = Duration.ofSeconds(31);

    private final Bench bench = Bench.serving(ALPHA, Timers.FAST, false, Reason.NORMAL);

    /** Lets ten seconds pass, and returns the steps that were run. */
    private List<Step> observe(boolean databaseStreams, Duration lag) {
        DatabaseFacts database =
                new DatabaseFacts(
                        "demo",
                        DatabaseRole.PRIMARY,
                        databaseStreams,
                        databaseStreams,
                        ReplicationMode.SYNCHRONOUS,
                        OptionalLong.empty(),
                        OptionalInt.empty(),
                        Optional.empty(),
                        "",
                        Optional.empty(),
                        Optional.empty());
        DirectoryFacts files =
                new DirectoryFacts(
                        new DirectoryConfiguration("/srv", Duration.ofSeconds(30), List.of()),
                        DatabaseRole.PRIMARY,
                        true,
                        1,
                        Optional.of(lag),
                        1,
                        Optional.empty());
        bench.effects.clear();
        for (int i = 0; i < 100; i++) {
            bench.now = bench.now.plus(Duration.ofMillis(100));
            bench.post(bench.peer.orElseThrow());
            bench.post(new Event.Databases(List.of(database, files.asReplica())));
            bench.post(new Event.Wake(false));
        }
        return bench.effects.stream()
                .filter(Effect.Execute.class::isInstance)
                .map(effect -> ((Effect.Execute) effect).step())
                .toList();
    }

    @Test
    void commitsKeepWaitingWhileTheStandbyIsOutOfSync() {
        assertEquals(List.of(), observe(true, LATE));
        assertEquals(Set.of(ALPHA), bench.turn().inSync());
        assertEquals(1, bench.told(EventCode.UNPROTECTED));

        assertEquals(List.of(Step.REPLICATE_SYNC), observe(true, RECENT));
        assertEquals(Set.of(ALPHA, BETA), bench.turn().inSync());
    }

    @Test
    void commitsStopWaitingForALostDatabaseAndWaitAgainWhenItReturns() {
        observe(true, LATE);
        assertEquals(List.of(Step.REPLICATE_ASYNC), observe(false, LATE));

        assertEquals(List.of(Step.REPLICATE_SYNC), observe(true, LATE));
        assertEquals(Set.of(ALPHA), bench.turn().inSync());
        assertEquals(0, bench.told(EventCode.IN_SYNC));
    }

    @Test
    void commitsStopWaitingIfBothAreLostTogether() {
        assertEquals(List.of(Step.REPLICATE_ASYNC), observe(false, LATE));
    }
}
