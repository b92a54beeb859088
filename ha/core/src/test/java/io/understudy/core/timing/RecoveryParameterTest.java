package io.understudy.core.timing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecoveryParameterTest {

    @Test
    void theProfileClassicHasTheDefaultOfEachParameterThatIsATimer() {
        Map<String, String> classic = Timers.CLASSIC.byKey();
        List<RecoveryParameter> timers =
                Stream.of(RecoveryParameter.values())
                        .filter(one -> classic.containsKey(one.key()))
                        .toList();
        assertEquals(7, timers.size());
        timers.forEach(one -> assertEquals(one.usual(), classic.get(one.key()), one.title()));
    }
}
