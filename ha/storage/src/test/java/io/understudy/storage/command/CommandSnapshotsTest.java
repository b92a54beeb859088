package io.understudy.storage.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.config.database.ColdDatabase;
import io.understudy.os.process.Account;
import io.understudy.os.process.Command;
import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.storage.snapshot.Snapshots;
import io.understudy.storage.snapshot.SnapshotsContract;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With SQLite and the commands of the manual. */
@Tag("servers")
@Tag("full")
class CommandSnapshotsTest {
    @TempDir Path directory;
    private Path live;
    private Access access;
    private ColdDatabase.Commands commands;
    private Snapshots engine;

    @BeforeEach
    void readTheManual() throws Exception {
        assumeFalse(
                ProgramSearch.ofPath().all("sqlite3").isEmpty(),
                "there is no sqlite3; run bin/install-test-tools");
        live = directory.resolve("app.db");
        String manual =
                Files.readString(Path.of("../../docs/operate/cold-standby.md"))
                        .split("## Other engines", 2)[1];
        Matcher script =
                Pattern.compile("(?s)```sh\n(#!/bin/sh\n# /usr/local/bin/sqlite-standby.*?)```")
                        .matcher(manual);
        assertTrue(script.find());
        String file =
                Files.writeString(
                                directory.resolve("sqlite-standby"),
                                script.group(1).replace("/srv/app/app.db", live.toString()))
                        .toString();
        commands =
                new ColdDatabase.Commands(
                        List.of("sh", file, "backup"),
                        List.of("sh", file, "restore"),
                        List.of("sh", file, "verify"));
        engine = new CommandSnapshots(commands);
        access = new Access("app", directory.resolve("files").toString(), 0, "", "", directory);
    }

    private String sql(String sql) {
        return Command.of("sqlite3", live.toString(), sql)
                .output(Duration.ofSeconds(30))
                .orElseThrow();
    }

    private void backUpOneThenWriteTwo() throws Exception {
        sql("CREATE TABLE t (v); INSERT INTO t VALUES (1)");
        SnapshotsContract.copy(engine, access, Beside.INCOMING);
        sql("UPDATE t SET v = 2");
    }

    @Test
    void theReplacedDatabaseIsKeptAndComesBack() throws Exception {
        backUpOneThenWriteTwo();
        engine.swap(access, client -> {});
        engine.swap(access, client -> {});
        assertEquals("1", sql("SELECT v FROM t"));
        engine.back(access, client -> {});
        assertEquals("2", sql("SELECT v FROM t"));
        engine.back(access, client -> {});
        assertEquals("1", sql("SELECT v FROM t"));
    }

    @Test
    void aStandbyWithoutTheDatabaseGetsIt() throws Exception {
        backUpOneThenWriteTwo();
        Files.delete(live);
        assertThrows(EngineException.class, () -> engine.dump(access));
        engine.swap(access, client -> {});
        assertEquals("1", sql("SELECT v FROM t"));
        assertFalse(engine.has(access, Beside.PREVIOUS));
    }

    @Test
    void aDamagedBackupIsRefusedByTheVerifyCommand() throws Exception {
        try (LoadingDump load = engine.load(access, Beside.INCOMING)) {
            load.content()
                    .write(
                            "no database, but long enough to have a header"
                                    .repeat(9)
                                    .getBytes(StandardCharsets.UTF_8));
            String said = assertThrows(EngineException.class, load::finish).getMessage();
            assertTrue(said.startsWith("The verify command of the database app failed"), said);
        }
        assertFalse(engine.has(access, Beside.INCOMING));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestoreThatFailsHalfWayIsRepeatedOrRolledBack(boolean repeat) throws Exception {
        backUpOneThenWriteTwo();
        Snapshots failing =
                new CommandSnapshots(
                        new ColdDatabase.Commands(
                                commands.backup(),
                                List.of(
                                        "sh",
                                        "-c",
                                        "sqlite3 $0 'DROP TABLE t'; exit 1",
                                        live.toString()),
                                commands.verify()));
        assertThrows(EngineException.class, () -> failing.swap(access, client -> {}));
        assertTrue(
                assertThrows(EngineException.class, () -> engine.dump(access))
                        .getMessage()
                        .contains("did not finish"));
        if (repeat) {
            engine.swap(access, client -> {});
            assertEquals("1", sql("SELECT v FROM t"));
        }
        engine.back(access, client -> {});
        assertEquals("2", sql("SELECT v FROM t"));
    }

    @Test
    void theCommandsRunAsTheNamedAccount() throws Exception {
        assumeTrue(Account.isRoot());
        Account nobody = new Account("nobody", "root");
        nobody.own(directory);
        sql("CREATE TABLE t AS SELECT 1 v");
        nobody.own(live);
        Access as = new Access("app", access.host(), 0, "nobody", "", directory);
        SnapshotsContract.copy(engine, as, Beside.INCOMING);
        Files.delete(live);
        engine.swap(as, client -> {});
        assertEquals("1 nobody", sql("SELECT v FROM t") + " " + Files.getOwner(live).getName());
    }
}
