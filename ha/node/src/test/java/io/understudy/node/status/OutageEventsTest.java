package io.understudy.node.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.core.recovery.Obstacle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutageEventsTest {

    private static final InstanceName NMS = InstanceName.of("nms");
    private static final Optional<NodeName> ALPHA = Optional.of(NodeName.of("alpha"));
    private static final Optional<NodeName> BETA = Optional.of(NodeName.of("beta"));

    @TempDir private Path data;
    private Instant now = Instant.parse("2026-01-02T03:00:00Z");
    private final List<String> told = new ArrayList<>();
    private long epoch = 8;

    private OutageEvents alpha() {
        return new OutageEvents(
                ALPHA.orElseThrow(),
                data.resolve("served-last"),
                (instance, from, to, cause) ->
                        told.add(instance + " " + from + " " + to + " " + cause.orElse("UNSEEN")),
                () -> now);
    }

    private static long nextTenure(long epoch) {
        return new Epoch(epoch).next().value();
    }

    @Test
    void theNodeThatServesAfterItTellsTheWholeOutageOnce() {
        OutageEvents events = alpha();
        events.look(NMS, ALPHA, () -> epoch, Set::of);
        now = now.plusSeconds(40);
        events.look(NMS, Optional.empty(), () -> epoch, () -> Set.of(Obstacle.WATCHING));
        events.look(
                NMS,
                Optional.empty(),
                () -> epoch,
                () -> Set.of(Obstacle.WATCHING, Obstacle.NO_MAJORITY));
        events.look(NMS, Optional.empty(), () -> epoch, () -> Set.of(Obstacle.NO_MAJORITY));
        assertEquals(List.of(), told);
        events.look(NMS, ALPHA, () -> epoch, Set::of);
        events.look(NMS, ALPHA, () -> epoch, Set::of);
        assertEquals(List.of("nms 2026-01-02T03:00:00Z 2026-01-02T03:00:40Z NO_MAJORITY"), told);
    }

    @Test
    void aMoveIsNoOutageAndWhatTheOtherNodeEndedItTells() {
        OutageEvents events = alpha();
        events.look(NMS, BETA, () -> epoch, Set::of);
        now = now.plusSeconds(3);
        events.look(NMS, ALPHA, () -> epoch, Set::of);
        now = now.plusSeconds(60);
        events.look(NMS, BETA, () -> epoch, Set::of);
        assertEquals(List.of(), told);
    }

    @Test
    void whereAllWereDownTheFileTellsWhenItBegan() {
        OutageEvents before = alpha();
        before.look(NMS, ALPHA, () -> epoch, Set::of);
        before.saveOn(Runnable::run);
        now = now.plusSeconds(3600);
        epoch = nextTenure(epoch);
        alpha().look(NMS, ALPHA, () -> epoch, Set::of);
        assertEquals(List.of("nms 2026-01-02T03:00:00Z 2026-01-02T04:00:00Z OFF"), told);
    }

    @Test
    void whereAnotherNodeServedWhileThisOneWasOffTheBeginningIsNotKnown() {
        OutageEvents before = alpha();
        before.look(NMS, ALPHA, () -> epoch, Set::of);
        before.saveOn(Runnable::run);
        now = now.plusSeconds(3600);
        epoch = nextTenure(nextTenure(epoch));
        alpha().look(NMS, ALPHA, () -> epoch, Set::of);
        assertEquals(List.of("nms 2026-01-02T03:00:00Z 2026-01-02T04:00:00Z UNSEEN"), told);
    }

    @Test
    void aTenureOfTheOtherNodeMayHaveGoneOnAfterThisOneWasOff() {
        OutageEvents before = alpha();
        before.look(NMS, BETA, () -> epoch, Set::of);
        before.saveOn(Runnable::run);
        now = now.plusSeconds(3600);
        epoch = nextTenure(epoch);
        alpha().look(NMS, ALPHA, () -> epoch, Set::of);
        assertEquals(List.of("nms 2026-01-02T03:00:00Z 2026-01-02T04:00:00Z UNSEEN"), told);
    }

    @Test
    void aFileWithoutEpochsIsRead() throws Exception {
        Files.writeString(data.resolve("served-last"), "nms 2026-01-02T02:00:00Z\n");
        alpha().look(NMS, ALPHA, () -> epoch, Set::of);
        assertEquals(List.of("nms 2026-01-02T02:00:00Z 2026-01-02T03:00:00Z UNSEEN"), told);
    }

    @Test
    void aDamagedFileCostsNothingButTheBeginning() throws Exception {
        Files.writeString(data.resolve("served-last"), "nms yesterday\n");
        alpha().look(NMS, ALPHA, () -> epoch, Set::of);
        assertEquals(List.of(), told);
    }
}
