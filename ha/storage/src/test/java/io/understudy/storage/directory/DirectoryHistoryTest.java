package io.understudy.storage.directory;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DirectoryHistoryTest extends FilePair {
    private static DirectoryHistory history(ReplicatedFiles files) {
        return (DirectoryHistory) files.histories().values().iterator().next();
    }

    private static boolean isBehind(ReplicatedFiles one, ReplicatedFiles other) throws IOException {
        Optional<String> position = history(other).sharedPosition();
        return position.isPresent() && history(one).lacks(position.get());
    }

    @Test
    void anActiveNodeThatWasSetBackIsBehindAlsoInALaterEpoch() throws Exception {
        start(alpha, beta, 1);
        change("echo one > page");
        Path rounds = history(alpha.files).state().rounds();
        byte[] snapshot = Files.readAllBytes(rounds);
        change("echo two > page");
        alpha.files.stop();
        assertFalse(isBehind(alpha.files, beta.files));

        Files.write(rounds, snapshot);
        assertTrue(isBehind(alpha.files, beta.files));
        history(alpha.files).count(2, 5);
        assertTrue(isBehind(alpha.files, beta.files));

        beta.files.keepDifferences();
        assertFalse(isBehind(alpha.files, beta.files));
    }

    @Test
    void aRoundThatNeverArrivedIsNoSetBackAfterAFailover() throws Exception {
        start(alpha, beta, 1);
        change("echo one > page");
        alpha.files.stop();
        history(alpha.files).count(1, 1);
        assertFalse(isBehind(beta.files, alpha.files));
        start(beta, alpha, 2);
        assertFalse(isBehind(beta.files, alpha.files) || isBehind(alpha.files, beta.files));
    }
}
