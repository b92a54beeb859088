package io.understudy.storage.postgresql;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.database.ReplicationMode;
import io.understudy.core.lease.Epoch;
import io.understudy.host.Wait;
import io.understudy.os.process.Account;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.replica.Upstream;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What somebody on the network between two nodes learns of a database, and can do to it. */
@Tag("servers")
class EncryptedStreamTest {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Duration SHORT = Duration.ofSeconds(2);
    private static final Epoch EPOCH = new Epoch(2);
    private static final int PORT = FreePorts.next();

    @TempDir(factory = QuickDirectory.class)
    static Path directory;

    private static DatabasePair pair;
    private static DatabasePair.Side alpha;
    private static DatabasePair.Side beta;

    @BeforeAll
    static void begin() throws Exception {
        PostgresBinaries binaries = SharedBinaries.get();
        directory.toFile().setExecutable(true, false);
        pair = new DatabasePair(directory, binaries, PORT);
        alpha = pair.alpha;
        beta = pair.beta;
        alpha.engine.primary(EPOCH, ReplicationMode.ASYNCHRONOUS, true, LIMIT);
        alpha.execute("CREATE TABLE t (words text)");
    }

    @AfterAll
    static void end() {
        pair.close();
    }

    @BeforeEach
    void follow() throws Exception {
        beta.engine.standby(EPOCH, alpha.asUpstream(), LIMIT, Progress.ignored());
    }

    @Test
    @Tag("full")
    void whoListensSeesNeitherRowsNorPasswords() throws Exception {
        Path seen = directory.resolve("seen");
        Process listener =
                new ProcessBuilder(
                                List.of(
                                        "sh",
                                        "-c",
                                        "exec tcpdump -i lo -U --immediate-mode -w - port " + PORT))
                        .redirectOutput(seen.toFile())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        try {
            // It has written the file's head.
            Wait.until(
                    "tcpdump listens", LIMIT, () -> !listener.isAlive() || Files.size(seen) >= 24);
            assumeTrue(listener.isAlive(), "this account cannot run tcpdump here");
            pair.encrypting = true;
            alpha.execute("INSERT INTO t VALUES ('a planted secret')");
            Wait.until(
                    "the row at the standby",
                    LIMIT,
                    () -> beta.ask("SELECT words FROM t").equals("a planted secret"));
            // Connects anew, with the password.
            beta.engine.standby(EPOCH, alpha.asUpstream(), LIMIT, Progress.ignored());
            pair.encrypting = false;
            alpha.execute("SELECT 'said aloud'");
            Wait.until("what is said aloud", LIMIT, () -> holds(seen, "said aloud"));
        } finally {
            pair.encrypting = false;
            listener.destroy();
            assertTrue(listener.waitFor(10, TimeUnit.SECONDS));
        }
        for (String secret : List.of("planted", "test-replication", "test-application")) {
            assertFalse(holds(seen, secret), secret + " was on the network");
        }
    }

    private static boolean holds(Path file, String words) throws IOException {
        return Files.readString(file, ISO_8859_1).contains(words);
    }

    @Test
    void whoEndsTheEncryptionInBetweenIsRefused() throws Exception {
        try (Interceptor between =
                new Interceptor("127.82.0.66", alpha.member.address(), PORT, pair.workers)) {
            Upstream intercepted = new Upstream(alpha.member.name(), List.of("127.82.0.66"), PORT);
            long before = Files.size(beta.place.log());
            beta.engine.pathsChanged(intercepted, Optional.empty());
            String refusal = "SCRAM channel binding check failed";
            Wait.until(
                    "the stream's refusal",
                    LIMIT,
                    () ->
                            Files.readString(beta.place.log())
                                    .substring((int) before)
                                    .contains(refusal));
            assertEquals("", streaming());
            String said = refused(intercepted);
            assertTrue(said.contains(refusal), said);
            assertTrue(between.intercepted() > 1, "nobody went by it");
        }
    }

    @Test
    void anotherPasswordIsRefused() throws Exception {
        beta.secret = "another-";
        try {
            String said = refused(alpha.asUpstream());
            assertTrue(said.contains("password authentication failed"), said);
        } finally {
            beta.secret = "test-";
        }
    }

    /** Clients may know it, and check it. */
    @Test
    void aCertificateOfTheOperatorsCounts() throws Exception {
        Path settings = alpha.root().resolve("settings");
        Path own = settings.resolve("own.pem");
        Files.copy(settings.resolve("tls.pem"), own, StandardCopyOption.COPY_ATTRIBUTES);
        if (Account.unprivileged().isPresent()) {
            Account.unprivileged().get().own(own);
        }
        Files.writeString(
                settings.resolve("local.conf"),
                "ssl = off\nssl_cert_file = '%1$s'\nssl_key_file = '%1$s'\n".formatted(own));
        Wait.until(
                "the operators' certificate",
                LIMIT,
                () -> {
                    alpha.engine.observe();
                    return alpha.ask("SHOW ssl_cert_file").equals(own.toString());
                });
        assertEquals("on", alpha.ask("SHOW ssl"));
        beta.engine.standby(EPOCH, alpha.asUpstream(), LIMIT, Progress.ignored());
    }

    /** As the one of a build that knew no encryption. */
    @Test
    void aPrimaryThatDoesNotEncryptIsNamed() throws Exception {
        Path settings = alpha.root().resolve("settings/postgresql.conf");
        String now = Files.readString(settings);
        try {
            Files.writeString(settings, now.replace("ssl = on", "ssl = off"));
            reload();
            String said = refused(alpha.asUpstream());
            assertTrue(said.contains("does not encrypt"), said);
            assertTrue(said.contains("same version"), said);
        } finally {
            Files.writeString(settings, now);
            reload();
        }
    }

    private static void reload() throws Exception {
        try (Sessions own = Sessions.own(alpha.place)) {
            own.run(SHORT, connection -> Queries.text(connection, "SELECT pg_reload_conf()"));
            Wait.until(
                    "the settings",
                    LIMIT,
                    () ->
                            own.run(
                                    SHORT,
                                    c ->
                                            Queries.truth(
                                                    c,
                                                    "SELECT pg_conf_load_time() > now() - interval"
                                                            + " '1 s'")));
        }
    }

    private static String refused(Upstream upstream) {
        return assertThrows(
                        DatabaseException.class,
                        () -> beta.engine.standby(EPOCH, upstream, SHORT, Progress.ignored()))
                .getMessage();
    }

    private static String streaming() throws SQLException {
        try (Sessions own = Sessions.own(alpha.place)) {
            return own.run(
                    SHORT,
                    connection ->
                            Queries.text(connection, "SELECT state FROM pg_stat_replication")
                                    .orElse(""));
        }
    }
}
