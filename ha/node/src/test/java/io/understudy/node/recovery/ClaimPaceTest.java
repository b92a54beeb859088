package io.understudy.node.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClaimPaceTest {

    @Test
    void aFewGoAtOnceHundredsOneAfterTheOtherAndAfterARestAFewAgain() {
        AtomicLong now = new AtomicLong();
        ClaimPace pace = new ClaimPace(now::get);

        List<Duration> waits = Stream.generate(pace::next).limit(200).toList();
        now.addAndGet(Duration.ofSeconds(5).toNanos());

        assertEquals(Duration.ZERO, waits.get(7));
        assertEquals(Duration.ofMillis(25), waits.get(8));
        assertEquals(Duration.ofMillis(4_800), waits.get(199));
        assertEquals(Duration.ZERO, pace.next());
    }
}
