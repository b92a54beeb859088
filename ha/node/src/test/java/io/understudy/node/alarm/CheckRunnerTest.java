package io.understudy.node.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class CheckRunnerTest {

    private static final Fault LOW = Fault.of("LOW", Severity.WARNING);

    private long nanos;
    private final CheckRunner runner = new CheckRunner("alpha", () -> nanos);
    private Callable<List<Fault>> check = () -> List.of(LOW);

    CheckRunnerTest() {
        runner.register("disk", Duration.ofSeconds(2), () -> check.call());
    }

    private List<String> after(int seconds, Executor threads) {
        for (int i = 0; i < seconds; i++) {
            runner.startDue(threads);
            nanos += 1_000_000_000L;
        }
        return runner.faults().stream().map(Fault::code).toList();
    }

    @Test
    void failingCheckKeepsItsFaultsAndBecomesOneItself() {
        assertEquals(List.of("LOW"), after(1, Runnable::run));
        check =
                () -> {
                    throw new IOException("no such device");
                };
        assertEquals(List.of("LOW"), after(15, Runnable::run));
        assertEquals(List.of("LOW", "CHECK_FAILED"), after(10, Runnable::run));
        assertEquals("Last attempt: no such device.", runner.faults().get(1).why().toString());
        check = List::of;
        assertEquals(List.of(), after(3, Runnable::run));
    }

    @Test
    void hangingCheckIsAFaultAndTakesOneThread() {
        List<Runnable> started = new ArrayList<>();
        assertEquals(List.of("CHECK_FAILED"), after(60, started::add));
        assertEquals(1, started.size());
        started.get(0).run();
        assertEquals(List.of("LOW"), after(1, started::add));
    }

    @Test
    void tooManyFaultsAreCutToTheMostSevereAndCounted() {
        List<Fault> many = new ArrayList<>(Collections.nCopies(999, LOW));
        many.add(Fault.of("FULL", Severity.ALARM));
        check = () -> many;
        List<String> codes = after(1, Runnable::run);
        assertEquals(51, codes.size());
        assertEquals("FULL", codes.get(0));
        assertTrue(runner.faults().get(50).what().toString().contains("950 more"));
    }
}
