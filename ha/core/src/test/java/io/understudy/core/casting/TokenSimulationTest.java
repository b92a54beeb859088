package io.understudy.core.casting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.casting.TokenSimulation.Network;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only a node that has all writes wins the token vote, whatever the order of events. */
@Tag("simulator")
class TokenSimulationTest {

    private static final int MUTANT_SEEDS = 20_000;

    @ParameterizedTest
    @CsvSource({"ONE_TABLE, true", "EMPTY_TWIN, true", "REFLECTING, false", "TWO_TABLES, false"})
    void aNodeThatIsBehindNeverWins(Network network, boolean somebodyWins) {
        long wins = 0;
        for (long seed = 1; seed <= 2 * Long.getLong("understudy.seeds", 500); seed++) {
            TokenSimulation sim = new TokenSimulation(seed, network, CastingMutant.NONE);
            assertFalse(sim.run(), "seed " + seed);
            wins += sim.wins();
        }
        assertEquals(somebodyWins, wins > 0);
    }

    @ParameterizedTest
    @CsvSource({
        "SEE_TAKEN, ONE_TABLE",
        "OWN_LAST, ONE_TABLE",
        "ARM_AGAIN, ONE_TABLE",
        "SEE_BEFORE_ASKING, ONE_TABLE",
        "PEER_PINGS, TWO_TABLES",
        "ONE_ATTEMPT, ONE_TABLE",
        "SAME_TERM, ONE_TABLE",
        "FRESH, ONE_TABLE",
        "OWN_MAC, ONE_TABLE"
    })
    void aBrokenRuleDoesHarm(CastingMutant mutant, Network network) {
        OptionalLong harmful =
                LongStream.rangeClosed(1, MUTANT_SEEDS)
                        .filter(seed -> new TokenSimulation(seed, network, mutant).run())
                        .findFirst();
        assertTrue(harmful.isPresent(), mutant + " did no harm in " + MUTANT_SEEDS + " runs");
        System.out.printf("mutant %s: seed %d%n", mutant, harmful.getAsLong());
    }
}
