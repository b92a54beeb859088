package io.understudy.devices.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.devices.job.Rollout.Place;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Devices are changed in this order: two of each kind, then ten, then all. */
class RolloutTest {

    private static List<Place> places(String kind, int count, WorkState... first) {
        List<Place> places = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            places.add(new Place(i, kind, i < first.length ? first[i] : WorkState.WAITING, false));
        }
        return places;
    }

    private static int begin(List<Place> places) {
        return Rollout.of(places, 64).begin().size();
    }

    @Test
    void twoGoFirstThenTenThenAll() {
        WorkState done = WorkState.DONE;
        WorkState running = WorkState.RUNNING;
        assertEquals(2, begin(places("ios", 40)));
        assertEquals(0, begin(places("ios", 40, running, running)));
        assertEquals(0, begin(places("ios", 40, done, running)), "both of the first two");
        assertEquals(10, begin(places("ios", 40, done, WorkState.NOTHING_TO_DO)));
        WorkState[] twelve = new WorkState[12];
        Arrays.fill(twelve, done);
        twelve[11] = running;
        assertEquals(0, begin(places("ios", 40, twelve)), "all of the ten");
        twelve[11] = done;
        assertEquals(28, begin(places("ios", 40, twelve)));
        assertEquals(5, Rollout.of(places("ios", 40, twelve), 5).begin().size(), "at once");
    }

    @Test
    void aFailureLeavesOutItsKindOnly() {
        List<Place> all = new ArrayList<>(places("ios", 5, WorkState.FAILED, WorkState.RUNNING));
        LongStream.range(10, 15)
                .forEach(i -> all.add(new Place(i, "comware", WorkState.WAITING, false)));
        Rollout next = Rollout.of(all, 64);
        assertEquals(List.of(2L, 3L, 4L), next.leave());
        assertEquals(List.of(10L, 11L), next.begin());
    }

    @Test
    void aDeviceThatIsNotReachedHoldsUpNobody() {
        List<Place> all = new ArrayList<>(places("ios", 5, WorkState.DONE));
        all.set(1, new Place(1, "ios", WorkState.FAILED, true));
        assertEquals(List.of(2L), Rollout.of(all, 64).begin(), "another one takes its place");
        all.set(1, new Place(1, "ios", WorkState.UNKNOWN, true));
        assertEquals(List.of(2L, 3L, 4L), Rollout.of(all, 64).leave(), "one that may be half done");
    }
}
