package io.understudy.storage.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.storage.backlog.StandbyBacklog;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A clean-up job or a package script has changed the standby's tree. */
class StandbyDamageTest extends FilePair {

    @BeforeEach
    void replicate() throws Exception {
        start(alpha, beta, 1);
        change("mkdir images; echo good > images/logo; echo good > settings");
    }

    @Test
    void theCheckBeforeAPlannedMoveRepairsIt() throws Exception {
        Trees.sh(beta.root, "rm images/logo; echo edit > settings");

        await(alpha, StandbyBacklog.rounds(alpha.files).get(0).mark()::isApplied);

        Trees.assertEqual(alpha.root, beta.root);
        assertEquals("settings=edit", Trees.kept(beta.root, "set-aside"));
    }

    @ParameterizedTest
    @CsvSource({
        "echo edit > settings, settings=good",
        "ln -sf /dev/null settings, settings=good",
        "rm images/logo, images/logo=good",
        "rm -r images, images/logo=good",
        "touch settings, ''"
    })
    void afterAFailoverTheReturningNodeKeepsItsGoodFile(String damage, String kept)
            throws Exception {
        alpha.files.stop();
        Trees.sh(beta.root, damage);
        beta.clockOffset = Duration.ofMinutes(1);

        start(beta, alpha, 2);

        Trees.assertEqual(beta.root, alpha.root);
        assertEquals(kept, Trees.kept(alpha.root, "set-aside"));
    }

    @Test
    void aStandbyThatTakesOverFromASnapshotReplacesNoFileForGood() throws Exception {
        alpha.files.stop();
        Trees.sh(directory, "cp -a beta snapshot");
        start(alpha, beta, 1);
        change("echo newer > settings");
        alpha.files.stop();
        beta.close();
        Trees.sh(directory, "rm -r beta && mv snapshot beta");
        beta = new TestNode(directory.resolve("beta"), 0);
        beta.peerPort = alpha.port();
        start(beta, alpha, 2);
        assertEquals("settings=newer", Trees.kept(alpha.root, "set-aside"));
    }
}
