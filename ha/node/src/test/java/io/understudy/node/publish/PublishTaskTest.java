package io.understudy.node.publish;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.alarm.Fault;
import io.understudy.core.lease.Epoch;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class PublishTaskTest {

    private final List<String> calls = new ArrayList<>();
    private final Queue<Runnable> queued = new ArrayDeque<>();
    private long now;
    private boolean failing;
    private boolean published;
    private final PublishTask task = new PublishTask(new Recorder(), queued::add, () -> now);

    private final class Recorder implements Publisher {
        @Override
        public String method() {
            return "hook";
        }

        @Override
        public String target() {
            return "/cloud";
        }

        private void call(String name) throws IOException {
            calls.add(name);
            if (failing) {
                throw new PublishException("publish.hook-missing", target());
            }
        }

        @Override
        public void checkPrerequisites() throws IOException {
            call("ready");
        }

        @Override
        public void publish(Epoch epoch) throws IOException {
            call("publish " + epoch);
            published = true;
        }

        @Override
        public boolean isPublished(Epoch epoch) throws IOException {
            call("check");
            return published;
        }

        @Override
        public void withdraw(Epoch epoch) {
            calls.add("withdraw " + epoch);
        }
    }

    /** Lets time pass, runs what is due, and returns the calls since the last time. */
    private List<String> after(Duration time) {
        now += time.toNanos();
        task.startIfDue();
        while (!queued.isEmpty()) {
            queued.remove().run();
        }
        List<String> made = List.copyOf(calls);
        calls.clear();
        return made;
    }

    private Optional<String> alarm() {
        return task.fault("nms", "alpha").map(Fault::code);
    }

    private void serve(long epoch) {
        task.serve(Optional.of(new Epoch(epoch)));
    }

    @Test
    void activeNodePublishesAtOnceAndRepairsWhatSomebodyChanged() {
        serve(3);
        assertEquals(List.of("publish 3"), after(Duration.ZERO));
        assertEquals(List.of(), after(Duration.ofSeconds(9)));
        assertEquals(List.of("check"), after(Duration.ofSeconds(1)));
        published = false;
        assertEquals(List.of("check", "publish 3"), after(PublishTask.CHECK_INTERVAL));
    }

    @Test
    void secondFailureIsAnAlarmAndRetriesNeverEnd() {
        failing = true;
        serve(3);
        after(Duration.ZERO);
        assertEquals(Optional.empty(), alarm());
        assertEquals(List.of("publish 3"), after(PublishTask.FIRST_RETRY));
        assertEquals(Optional.of("PUBLISH_FAILED"), alarm());
        for (int i = 0; i < 100; i++) {
            assertEquals(List.of("publish 3"), after(PublishTask.CHECK_INTERVAL));
        }
        failing = false;
        after(PublishTask.CHECK_INTERVAL);
        assertEquals(Optional.empty(), alarm());
    }

    @Test
    void standbyOnlyChecksItsPrerequisites() {
        failing = true;
        assertEquals(List.of("ready"), after(Duration.ZERO));
        assertEquals(List.of("ready"), after(PublishTask.FIRST_RETRY));
        Fault fault = task.fault("nms", "beta").orElseThrow();
        assertEquals("PUBLISH_NOT_READY", fault.code());
        assertEquals("/cloud is not an executable file.", fault.why().toString());
        assertEquals(
                "Copy the program to both nodes, and make it executable.", fault.next().toString());
    }

    @Test
    void stopDuringAPublishWithdrawsAfterItAndOnlyOnce() {
        serve(3);
        task.serve(Optional.empty());
        assertEquals(List.of("publish 3", "withdraw 3", "ready"), after(Duration.ZERO));
        assertEquals(List.of("ready"), after(PublishTask.STANDBY_INTERVAL));
    }

    @Test
    void takeoverDoesNotWaitForTheNextStandbyCheck() {
        task.startIfDue();
        serve(4);
        assertEquals(List.of("ready", "publish 4"), after(Duration.ZERO));
    }

    @Test
    void frozenInstanceCallsNothingUntilItResumes() {
        serve(3);
        after(Duration.ZERO);
        task.pause();
        assertEquals(List.of(), after(Duration.ofMinutes(1)));
        serve(4);
        assertEquals(List.of("publish 4"), after(Duration.ZERO));
    }
}
