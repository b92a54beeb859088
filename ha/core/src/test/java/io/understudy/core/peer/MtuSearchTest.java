package io.understudy.core.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MtuSearchTest {

    private static final int ROUNDS = 36;

    private static MtuSearch run(MtuSearch start, int rounds, IntPredicate answered) {
        MtuSearch search = start;
        for (int i = 0; i < rounds; i++) {
            search =
                    search.after(
                            search.sizes().stream().filter(answered::test).findFirst().orElse(0));
        }
        return search;
    }

    private static MtuSearch limitedTo(int limit) {
        return run(MtuSearch.of(1500), ROUNDS, size -> size <= limit);
    }

    @Test
    void aHealthyPathCostsOnePacketARound() {
        MtuSearch search = limitedTo(1500);
        assertEquals(List.of(1500), search.sizes());
        assertEquals(0, search.limit());
        assertFalse(search.isUrgent());
    }

    @ParameterizedTest
    @ValueSource(ints = {1280, 1500, 9000})
    void everyLimitIsFoundExactly(int mtu) {
        for (int limit = MtuSearch.SMALLEST; limit < mtu; limit += limit < mtu - 20 ? 7 : 1) {
            int largest = limit;
            MtuSearch search = run(MtuSearch.of(mtu), ROUNDS, size -> size <= largest);
            assertEquals(limit, search.limit());
            assertFalse(search.isUrgent());
        }
    }

    @Test
    void aShortBlackHoleIsNotReported() {
        MtuSearch search = run(MtuSearch.of(1500), 20, size -> size <= 1000);
        assertEquals(0, search.limit());
        assertTrue(search.isUrgent());
    }

    @Test
    void oneFullPacketEndsIt() {
        assertEquals(0, run(limitedTo(1000), 1, size -> true).limit());
    }

    @ParameterizedTest
    @ValueSource(ints = {600, 1400})
    void aLimitThatChangesIsFollowedWithoutAGap(int next) {
        MtuSearch search = limitedTo(1000);
        for (int i = 0; i < 2 * ROUNDS; i++) {
            search = run(search, 1, size -> size <= next);
            assertTrue(search.limit() == 1000 || search.limit() == next, search::toString);
        }
        assertEquals(next, search.limit());
    }

    @Test
    void aPeerThatNeverAnswersHasNoBlackHole() {
        MtuSearch search = MtuSearch.of(1500);
        for (int i = 0; i < 1000; i++) {
            search = search.after(0);
            assertEquals(0, search.limit());
        }
        assertEquals(0, run(limitedTo(1000), ROUNDS, size -> false).limit());
    }

    /** The second figure is lost in addition at the full size, as with bit errors. */
    @ParameterizedTest
    @CsvSource({"0.01, 0", "0.1, 0", "0.3, 0", "0.5, 0", "0.75, 0", "0.9, 0", "0, 0.5"})
    void aDayOfRandomLossIsNoBlackHole(double loss, double lossOfLarge) {
        Random random = new Random(1);
        MtuSearch search = MtuSearch.of(1500);
        for (int i = 0; i < 86_400; i++) {
            search = run(search, 1, size -> random.nextDouble() > loss + lossOfLarge * size / 1500);
            assertEquals(0, search.limit());
        }
    }

    @Test
    void aBlackHoleIsFoundDespiteLoss() {
        Random random = new Random(1);
        IntPredicate answered = size -> size <= 1000 && random.nextDouble() > 0.3;
        assertEquals(1000, run(MtuSearch.of(1500), 200, answered).limit());
    }

    @Test
    void probesAreNoLargerThanAJumboFrame() {
        assertEquals(List.of(9216), MtuSearch.of(65_535).sizes());
    }
}
