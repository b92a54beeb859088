package io.understudy.ejb.presence;

import static io.understudy.ejb.presence.ChatPair.DOMAIN;
import static io.understudy.ejb.presence.PresenceBench.A;
import static io.understudy.ejb.presence.PresenceBench.ALPHA;
import static io.understudy.ejb.presence.PresenceBench.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What ejabberd's log may contain. Operators can read it. */
interface LogScenarios {

    ChatPair pair();

    private String log() throws IOException {
        return Files.readString(
                pair().directory.resolve("presence-" + ALPHA + "/own/ejabberd.log"));
    }

    /** Has the first write to a table fail, with the row in the error's detail. */
    private void failOnce(String table) throws Exception {
        pair().postgres
                .query(
                        """
                        CREATE SEQUENCE once_%1$s;
                        ALTER TABLE %1$s ADD CONSTRAINT once_%1$s CHECK (nextval('once_%1$s') > 1) NOT VALID
                        """
                                .formatted(table));
    }

    @Test
    default void aFailedStatementIsLoggedWithItsCauseButWithoutUserData() throws Exception {
        ChatDevice ann = pair().online("ann", "desk", A);
        ChatDevice bob = pair().online("bob", "desk", A);
        List<String> tables =
                List.of("understudy_presence_mail", "understudy_presence_user", "rosterusers");
        for (String table : tables) {
            failOnce(table);
        }
        try {
            ann.chat("bob", "confidential text");
            ann.ok(
                    "set",
                    "",
                    "<query xmlns='jabber:iq:roster'><item jid='cy@%s' name='confidential name'/></query>"
                            .formatted(DOMAIN));
            ann.ok(
                    "set",
                    DOMAIN,
                    "<query xmlns='jabber:iq:register'><username>ann</username>"
                            + "<password>confidential password</password></query>");
        } finally {
            for (String table : tables) {
                pair().postgres.query("DROP SEQUENCE once_" + table + " CASCADE");
            }
        }

        assertEquals(List.of("confidential text"), bob.textsUpTo("confidential text"));
        for (String table : tables) {
            until("the log names the cause in " + table, () -> log().contains("once_" + table));
        }
        String verifier =
                pair().postgres
                        .query(
                                "SELECT right(scram, 20) FROM understudy_presence_user WHERE name = 'ann'");
        String log = log();
        assertFalse(log.contains("confidential"), log);
        assertFalse(log.contains(verifier), log);
    }
}
