package io.understudy.core.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectoryFactsTest {

    @ParameterizedTest
    @CsvSource({
        ", true, false, false",
        "15, true, true, true",
        "15, false, true, false",
        "30, true, true, false",
        "31, true, false, false"
    })
    void theStandbyStaysInSyncUpToMaxLagAndRejoinsAtHalfOfIt(
            Long lagSeconds, boolean connected, boolean stays, boolean rejoins) {
        DatabaseFacts replica =
                new DirectoryFacts(
                                new DirectoryConfiguration(
                                        "/var/www", Duration.ofSeconds(30), List.of()),
                                DatabaseRole.PRIMARY,
                                connected,
                                1,
                                Optional.ofNullable(lagSeconds).map(Duration::ofSeconds),
                                1,
                                Optional.of(Phrase.plain("a file cannot be read")))
                        .asReplica();

        assertEquals(stays, replica.standbyAttached());
        assertEquals(rejoins, replica.standbyCaughtUp());
        // With a problem, the recovery would never record that the standby is behind.
        assertEquals(Optional.empty(), replica.problem());
    }
}
