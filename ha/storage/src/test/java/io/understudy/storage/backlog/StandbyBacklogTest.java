package io.understudy.storage.backlog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** With a directory whose rounds end when the test says so. */
class StandbyBacklogTest {

    private static final Duration ALLOWED = Duration.ofSeconds(10);
    private static final Phrase COPYING = Phrase.of("heard.standby-copying", "/srv/site");

    private long now;
    private int requested;
    private int completed;
    private final StandbyBacklog backlog =
            new StandbyBacklog(
                    Map.of(), this::round, () -> now += Duration.ofMillis(100).toNanos());

    private List<StandbyBacklog.Pending> round() {
        int number = ++requested;
        return List.of(new StandbyBacklog.Pending(() -> completed >= number, COPYING));
    }

    @Test
    void aRoundMayOutlastOneCheck() throws Exception {
        assertEquals(Optional.of(COPYING), backlog.check(ALLOWED));
        completed = 1;

        assertEquals(Optional.empty(), backlog.check(ALLOWED));
        assertEquals(1, requested);
    }

    @Test
    void aRoundThatTookTooLongIsFollowedByAnother() throws Exception {
        backlog.check(ALLOWED);
        now += ALLOWED.toNanos();
        completed = 1;

        assertTrue(backlog.check(ALLOWED).isPresent());
        completed = 2;
        assertEquals(Optional.empty(), backlog.check(ALLOWED));
    }
}
