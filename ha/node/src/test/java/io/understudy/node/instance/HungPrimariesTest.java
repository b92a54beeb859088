package io.understudy.node.instance;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import io.understudy.text.Phrase;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class HungPrimariesTest {

    private static boolean isKilledAtOnce(ReplicationMode mode) {
        HungPrimaries hung = new HungPrimaries();
        hung.observed(
                new DatabaseFacts(
                        "db",
                        DatabaseRole.PRIMARY,
                        true,
                        true,
                        mode,
                        OptionalLong.empty(),
                        OptionalInt.empty(),
                        Optional.empty(),
                        "",
                        Optional.empty(),
                        Optional.empty()));
        hung.observed(
                DatabaseFacts.of(
                        "db", DatabaseRole.PRIMARY, Optional.of(Phrase.plain("no answer"))));
        assertFalse(hung.contains("db"));
        hung.observed(
                DatabaseFacts.of(
                        "db", DatabaseRole.FAILED, Optional.of(Phrase.plain("no answer"))));
        return hung.contains("db");
    }

    @Test
    void onlyASynchronousPrimaryIsKilledWithoutAnOrderlyStop() {
        assertTrue(isKilledAtOnce(ReplicationMode.SYNCHRONOUS));
        assertFalse(isKilledAtOnce(ReplicationMode.ASYNCHRONOUS));
    }
}
