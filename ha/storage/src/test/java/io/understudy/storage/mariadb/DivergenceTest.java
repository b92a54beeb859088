package io.understudy.storage.mariadb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Server 1 is the primary, and server 2 the replica. */
class DivergenceTest {

    private static final List<Gtid> RECEIVED = Gtid.findAll("0-1-6 0-1-7 0-1-8 0-1-9 0-1-10");

    private static Optional<Divergence> find(String initialState, String logged) {
        return Divergence.find(
                Gtid.findAll(initialState), Gtid.findAll(logged), gtid -> gtid.server() == 2);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "applier stopped,     0-1-5,       0-1-6 0-2-7,                   0-1-7 0-1-8 0-1-9 0-1-10",
        "one gap,             0-1-5,       0-1-6 0-2-7 0-1-8 0-1-9,       0-1-7 0-1-10",
        "two gaps,            0-1-6,       0-2-7 0-1-8 0-2-9 0-1-10,      0-1-7 0-1-9",
        "interrupted replay,  0-1-6,       0-2-7 0-1-8 0-1-9 0-1-7,       0-1-10",
        "first own purged,    0-1-6 0-2-7, 0-2-8,                         0-1-7 0-1-8 0-1-9 0-1-10",
        "unlogged before own, 0-1-5,       0-1-7 0-2-8 0-1-9,             0-1-8 0-1-10"
    })
    void findsTheMissingTransactions(
            String name, String initialState, String logged, String missing) {
        Divergence divergence = find(initialState, logged).orElseThrow();

        assertEquals(
                Gtid.findAll(missing),
                RECEIVED.stream().filter(gtid -> !divergence.isApplied(gtid)).toList());
    }

    @Test
    void thePositionKeepsEveryDomain() {
        assertEquals(
                "0-1-6,4-1-90",
                find("[0-1-5,0-3-2,4-1-90]", "0-1-6 0-2-7 0-1-8").orElseThrow().position());
    }

    @Test
    void aReplicaWithoutATransactionOfItsOwnHasNotDiverged() {
        assertEquals(Optional.empty(), find("0-1-5", "0-1-6 0-1-8"));
    }
}
