package io.understudy.host.arbiter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.understudy.host.NetworkNamespace;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class ShareTest {
    @TempDir Path directory;

    private Share of(String node) {
        return new DirectoryShare(directory, "campus", node);
    }

    static void assertFails(String key, Executable action) {
        assertEquals(
                "heard.arbiter." + key,
                Phrase.cause(assertThrows(PhrasedIOException.class, action)).key());
    }

    @Test
    void concurrentClaimsAgreeOnOneOwner() throws Exception {
        of("alpha").prepareNew();
        for (int i = 0; i < 10; i++) {
            String term = Integer.toString(i);
            FutureTask<String> beta = new FutureTask<>(() -> of("beta").claimTerm(term));
            new Thread(beta).start();
            assertEquals(of("alpha").claimTerm(term), beta.get());
            assertEquals(beta.get() + "\n", Files.readString(directory.resolve("term-" + term)));
        }
    }

    @Test
    void unmountedDirectoryGrantsNothingAndStaysEmpty() {
        assertFails("share-unmarked", () -> of("alpha").claimTerm("1"));
        assertEquals(0, directory.toFile().list().length);
        assertFails(
                "share-failed",
                new DirectoryShare(directory.resolve("none"), "campus", "alpha")::check);
    }

    @Test
    void directoryOfAnotherOrAnEarlierClusterIsRefused() throws Exception {
        of("alpha").prepareNew();
        of("alpha").claimTerm("1");
        assertFails("share-foreign", new DirectoryShare(directory, "camp", "alpha")::prepare);
        assertFails("share-used", of("alpha")::prepareNew);
    }

    @Test
    void incompleteTermFileHasNoOwner() throws Exception {
        of("alpha").prepare();
        for (String content : List.of("", "alpha")) {
            Files.writeString(directory.resolve("term-1"), content);
            assertFails("share-no-owner", () -> of("alpha").claimTerm("1"));
        }
    }

    @Test
    void checkAcceptsCrlfAndLeavesNoFile() throws Exception {
        Path odd = Files.createDirectory(directory.resolve("my 'share' $x"));
        Files.writeString(odd.resolve("understudy-cluster"), "campus\r\n");
        new DirectoryShare(odd, "campus", "alpha").check();
        assertEquals(List.of("understudy-cluster"), List.of(odd.toFile().list()));
    }

    @Test
    void termsOfAnEarlierGenerationDoNotCount() throws Exception {
        of("alpha").prepare();
        of("alpha").claimTerm("1");
        assertEquals(
                "beta",
                new DirectoryShare(directory, "campus", "beta", 1, Duration.ofMinutes(1))
                        .claimTerm("1"));
    }

    @Test
    void hangingShareTimesOut() throws Exception {
        NetworkNamespace.run(List.of("mkfifo", directory.resolve("understudy-cluster").toString()));
        assertFails(
                "share-hangs",
                new DirectoryShare(directory, "campus", "alpha", 0, Duration.ofMillis(200))::check);
    }
}
