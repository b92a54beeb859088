package io.understudy.backup.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.backup.run.RunPart.Step;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.CopyRunView;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RunPartTest {

    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final Failure SILENT =
            new Failure(Phrase.plain("beta does not answer."), Phrase.plain("Start it."));

    private final AtomicLong clock = new AtomicLong();
    private final AtomicLong through = new AtomicLong();
    private final RunPart part = new RunPart("aclm_db", ALPHA, clock::get);

    @Test
    void tellsHowFarAndHowFastItIs() {
        part.enter(Step.DUMPING, 4000L, through::get);
        through.set(1500);
        pass(Duration.ofSeconds(3));
        part.look();
        assertEquals(37, part.view().percent());
        assertEquals(500, part.view().bytesPerSecond());
        assertEquals(5, part.view().leftSeconds());
    }

    @Test
    void neverShowsAsWholeWhatIsNotOver() {
        part.enter(Step.DUMPING, 1000L, through::get);
        through.set(5000);
        assertEquals(99, part.view().percent());
        part.dumped();
        part.done();
        assertEquals(100, part.view().percent());
    }

    @Test
    void showsWhatIsSentOnlyWhenTheDumpHasEnded() {
        part.enter(Step.DUMPING, 1000L, through::get);
        part.enter(Step.SENDING, 10L, () -> 7);
        assertEquals("DUMPING", part.view().step());
        part.dumped();
        assertEquals("SENDING", part.view().step());
        assertEquals(70, part.view().percent());
    }

    @Test
    void remembersWhatEachStepTook() throws Exception {
        part.enter(Step.DUMPING, 4000L, through::get);
        part.enter(Step.SENDING, null, () -> 4100);
        through.set(4100);
        pass(Duration.ofSeconds(3));
        part.dumped();
        pass(Duration.ofSeconds(1));
        part.again(SILENT);
        pass(Duration.ofMinutes(1));
        part.enter(Step.SENDING, null, () -> 4100);
        pass(Duration.ofSeconds(2));
        part.done();
        List<CopyRunView.Passed> passed =
                List.of(
                        new CopyRunView.Passed("DUMPING", "alpha", 3000, 4100),
                        new CopyRunView.Passed("SENDING", "alpha", 3000, 4100));
        assertEquals(passed, part.view().passed());
        assertEquals(part.view(), RunPart.of(part.view(), ALPHA, clock::get).view());
    }

    @Test
    void waitsLongerEachTimeBeforeItTriesAgain() {
        part.enter(Step.SENDING, null, through::get);
        part.again(SILENT);
        assertEquals(Step.WAITING, part.step());
        assertFalse(part.due());
        pass(Duration.ofSeconds(2));
        assertTrue(part.due());
        part.again(SILENT);
        pass(Duration.ofSeconds(2));
        assertFalse(part.due());
        pass(Duration.ofSeconds(2));
        assertTrue(part.due());
        assertEquals("beta does not answer.", part.view().problem().toString());
    }

    @Test
    void sendsAgainAfterTheDumpWhatWasLostDuringIt() {
        part.enter(Step.DUMPING, 1000L, through::get);
        part.again(SILENT);
        assertEquals(Step.DUMPING, part.step());
        part.dumped();
        assertEquals(Step.WAITING, part.step());
    }

    /** Else it would be sent once more each second, until no thread is left. */
    @Test
    void isNotBegunAgainWhileItWaitsForItsTurnAtTheOtherNode() {
        assertTrue(part.due());
        part.enter(Step.SENDING, null, through::get);
        part.follow(new RunPart("aclm_db", NodeName.of("beta"), clock::get).view());
        assertEquals(Step.WAITING, part.step());
        assertEquals("beta", part.view().node());
        assertFalse(part.due());
        assertTrue(part.begun());
    }

    @Test
    void keepsItsFirstEnd() {
        part.failed(
                new Failure(Phrase.plain("The disk is full."), Phrase.plain("Free some space.")));
        part.done();
        part.stopped(Phrase.plain("late"), Phrase.plain("late"));
        assertEquals("FAILED", part.view().state());
        assertEquals("The disk is full.", part.view().problem().toString());
        assertNull(part.view().percent());
    }

    @Test
    void stopsWhatIsUnderWayOnceAlsoIfItBeginsLater() {
        AtomicInteger stops = new AtomicInteger();
        part.under(stops::incrementAndGet);
        part.stop();
        part.stop();
        assertEquals(1, stops.get());
        part.under(stops::incrementAndGet);
        assertEquals(2, stops.get());
    }

    @Test
    void beginsAnewAfterARestartWithTheSetThatItHad() {
        part.set("20261218T040000123Z-alpha-7f3a");
        part.enter(Step.SENDING, null, through::get);
        RunPart again = RunPart.of(part.view(), ALPHA, clock::get);
        assertEquals(Step.WAITING, again.step());
        assertTrue(again.due());
        assertEquals(part.set(), again.set());
    }

    private void pass(Duration time) {
        clock.addAndGet(time.toNanos());
    }

    @Test
    void knowsWhetherAKillHasCutIt() {
        assertFalse(RunPart.of(part.view(), ALPHA, clock::get).cut());
        part.enter(Step.SWAPPING);
        assertTrue(RunPart.of(part.view(), ALPHA, clock::get).cut());
        part.done();
        assertFalse(RunPart.of(part.view(), ALPHA, clock::get).cut());
    }
}
