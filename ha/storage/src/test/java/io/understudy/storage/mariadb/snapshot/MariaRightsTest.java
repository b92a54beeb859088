package io.understudy.storage.mariadb.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The missing GRANT is named, and none where the account has what it needs by any way. */
class MariaRightsTest {

    private static final String ACCOUNT = "`copier`@`localhost`";
    private static final String ALL = "GRANT ALL PRIVILEGES ON ";
    private static final String USAGE =
            "GRANT USAGE ON *.* TO `copier`@`localhost` IDENTIFIED BY PASSWORD '*2470'";

    private static Set<String> missing(String... grants) {
        return MariaRights.of(ACCOUNT, List.of(grants))
                .missing(
                        "config_db",
                        List.of("config_db", "config_db_incoming", "config_db_previous"),
                        MariaRights.NEEDED);
    }

    @Test
    void anAccountWithoutRightsNeedsOnePatternForAllDatabases() {
        assertEquals(
                Set.of("GRANT ALL ON `config\\_db%`.* TO `copier`@`localhost`;"), missing(USAGE));
    }

    @Test
    void patternsGlobalGrantsAndRolesCount() {
        assertEquals(Set.of(), missing(USAGE, ALL + "`config\\_db%`.* TO " + ACCOUNT));
        assertEquals(Set.of(), missing(USAGE, ALL + "`config_%`.* TO " + ACCOUNT));
        assertEquals(Set.of(), missing(ALL + "*.* TO " + ACCOUNT + " IDENTIFIED VIA unix_socket"));
        assertEquals(
                Set.of(),
                missing(
                        "GRANT `team` TO " + ACCOUNT,
                        USAGE,
                        "GRANT USAGE ON *.* TO `team`",
                        ALL + "`config\\_db%`.* TO `team`"));
        assertEquals(Set.of(), missing(USAGE, ALL + "`config%`.* TO PUBLIC"));
        assertEquals(
                Set.of(),
                missing(
                        "GRANT SELECT, INSERT, CREATE, DROP, REFERENCES, ALTER, CREATE VIEW, SHOW"
                                + " VIEW, CREATE ROUTINE, ALTER ROUTINE, EVENT, TRIGGER ON *.* TO "
                                + ACCOUNT,
                        "GRANT EXECUTE ON `config%`.* TO " + ACCOUNT + " WITH GRANT OPTION"));
    }

    @Test
    void aGrantOnTheLiveDatabaseAloneIsNotEnough() {
        assertEquals(
                Set.of("GRANT ALL ON `config\\_db%`.* TO `copier`@`localhost`;"),
                missing(USAGE, ALL + "`config\\_db`.* TO " + ACCOUNT));
    }

    @Test
    void aCloserGrantHidesAWiderOneAndIsTheOneToWiden() {
        assertEquals(
                Set.of("GRANT ALL ON `config\\_db`.* TO `copier`@`localhost`;"),
                missing(
                        ALL + "`config\\_db%`.* TO " + ACCOUNT,
                        "GRANT SELECT ON `config\\_db`.* TO " + ACCOUNT));
    }

    @Test
    void aGrantOnATableOrToARoleThatIsNotInForceDoesNotCount() {
        assertEquals(
                1,
                missing(
                                "GRANT `team` TO " + ACCOUNT,
                                ALL + "`config_db`.`t` TO " + ACCOUNT,
                                "GRANT EXECUTE ON FUNCTION `config_db`.`f` TO " + ACCOUNT)
                        .size());
    }
}
