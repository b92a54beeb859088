package io.understudy.storage.mariadb;

import io.understudy.host.process.Child;
import io.understudy.os.process.CommandResult;
import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.adoption.ConfigurationFiles;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.restore.RestoreOptions;
import io.understudy.storage.restore.RestoredCopy;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import io.understudy.text.ShellWord;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/** Unpacks a backup of MariaDB or MySQL, and replays the log with the engine's own programs. */
public final class MariaDbRestore extends RestoredCopy {

    private static final Duration START_LIMIT = Duration.ofMinutes(10);

    private final Dialect dialect;
    private final Dialect.Programs programs;
    private final AdoptedServer site;
    private final Path events;
    private SeedUnpacker.Seed seed;
    private boolean reached;

    public MariaDbRestore(Dialect dialect, DatabasePlace place, RestoreOptions options)
            throws DatabaseException, IOException {
        super(place, dialect.kind(), options);
        this.dialect = dialect;
        programs = dialect.programs();
        site = host.orElseThrow();
        events = work.resolve("binlog");
    }

    private SeedUnpacker unpacker() {
        return new SeedUnpacker(
                site, dialect, command -> children.pipe(launch(command)), log(), () -> false);
    }

    @Override
    protected void read(InputStream backup) throws IOException, InterruptedException {
        if (!Files.isExecutable(site.layout().program(programs.backup()))) {
            throw new PhrasedIOException(
                    "storage.install-server", programs.backup(), site.layout().programs());
        }
        seed = unpacker().unpack(backup, data, this::requireSpace, Progress.ignored());
        live.replace(events, BinlogEvents.MAGIC, "rw-------");
    }

    private void requireSpace(long bytes) throws IOException {
        long usable = Files.getFileStore(data).getUsableSpace();
        if (usable < CopyDirectory.spaceFor(bytes)) {
            throw new PhrasedIOException(
                    new Failure(
                            Phrase.of(
                                    "heard.backup-no-space",
                                    work,
                                    usable >> 20,
                                    CopyDirectory.spaceFor(bytes) >> 20),
                            Phrase.of("backup.free-space")),
                    null);
        }
    }

    /** Keeps the transactions after the backup, up to the first that is not before the target. */
    @Override
    protected void stage(InputStream piece) throws IOException {
        GtidPosition restored = GtidPosition.parse(seed.position());
        BinlogEvents read = new BinlogEvents(piece, Long.MAX_VALUE);
        try (OutputStream out =
                new BufferedOutputStream(
                        Files.newOutputStream(events, StandardOpenOption.APPEND))) {
            StatementSplitter statements = new StatementSplitter();
            boolean wanted = false;
            while (!reached && read.next()) {
                if (read.beginsTransaction()) {
                    wanted = !restored.covers(read.position());
                    reached =
                            wanted
                                    && options.until()
                                            .filter(time -> !read.isBefore(time))
                                            .isPresent();
                }
                if (!reached && (wanted || read.type() == BinlogEvents.FORMAT)) {
                    statements.copy(read, out);
                }
            }
        }
    }

    @Override
    public List<String> recover() throws DatabaseException, IOException, InterruptedException {
        // Also without log: a server has to shut down once before its files are complete.
        open(0);
        if (Files.size(events) > BinlogEvents.MAGIC.length) {
            replay();
        }
        stop();
        Files.delete(events);
        return List.of();
    }

    private void replay() throws DatabaseException, IOException, InterruptedException {
        Process decoder =
                children.pipe(
                        launch(
                                List.of(
                                        program(programs.binlog()),
                                        "--no-defaults",
                                        "--loose-skip-gtid-strict-mode",
                                        // Under its GTID, MySQL fails to replay CREATE TABLE ...
                                        // SELECT.
                                        "--loose-skip-gtids",
                                        events.toString())));
        Process client =
                children.pipe(
                        launch(
                                List.of(
                                        "sh",
                                        "-c",
                                        "exec \"$@\" >/dev/null",
                                        "sh",
                                        program(programs.client()),
                                        clientOptions(),
                                        "--binary-mode",
                                        "--comments",
                                        "--max-allowed-packet=1G")));
        try {
            try (OutputStream in = client.getOutputStream()) {
                DecodedLog.copyStatements(decoder.getInputStream(), in);
            } catch (IOException clientEnded) {
                throw new DatabaseException(
                        Phrase.plain(MariaDbServer.lastError(log())), clientEnded);
            }
            unpacker().await(decoder);
            unpacker().await(client);
        } finally {
            decoder.destroyForcibly();
            client.destroyForcibly();
        }
    }

    private String clientOptions() {
        return "--defaults-file=" + work.resolve("client.cnf");
    }

    private String program(String name) {
        return site.layout().program(name).toString();
    }

    private Path write(String name, String... lines) throws IOException {
        live.replace(
                work.resolve(name),
                (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8),
                "rw-------");
        return work.resolve(name);
    }

    @Override
    public Login open(int wanted) throws DatabaseException, IOException, InterruptedException {
        int port = freePort(wanted);
        String password = "Us1-" + UUID.randomUUID();
        String account = place.superuser() + "@'" + HOST + "'";
        Path init =
                write(
                        "init.sql",
                        String.join(";\n", dialect.createAccount(account, password, "NONE")) + ";",
                        "GRANT ALL ON *.* TO " + account + " WITH GRANT OPTION;");
        write(
                "client.cnf",
                "[client]",
                "protocol = tcp",
                "host = " + HOST,
                "port = " + port,
                "user = " + place.superuser(),
                "password = " + password,
                "loose-skip-ssl");

        Path settings =
                write(
                        "my.cnf",
                        RestoreSettings.of(seed.configuration()),
                        String.join("\n", dialect.restoreOptions(data)),
                        "datadir = \"" + data + '"',
                        "init_file = \"" + init + '"',
                        "bind_address = " + HOST,
                        "port = " + port,
                        "socket = restored.sock",
                        "pid_file = restored.pid",
                        "tmpdir = .",
                        "skip_name_resolve",
                        // With DISABLED, CREATE EVENT fails.
                        "event_scheduler = OFF",
                        // The log does not record that a session turned it off.
                        "innodb_strict_mode = OFF",
                        "max_allowed_packet = 1G",
                        "innodb_flush_log_at_trx_commit = 0");
        awaitReady(start(List.of(program(programs.server()), "--defaults-file=" + settings)));
        return new Login(
                port,
                place.superuser(),
                password,
                programs.client() + " " + ShellWord.of(clientOptions()));
    }

    private void awaitReady(Child server)
            throws DatabaseException, IOException, InterruptedException {
        long deadline = System.nanoTime() + START_LIMIT.toNanos();
        while (!run(List.of(program(programs.client()), clientOptions(), "-e", "DO 1"), "")
                .succeeded()) {
            if (server.awaitEnd(Duration.ofMillis(200)) || System.nanoTime() - deadline > 0) {
                throw new DatabaseException(Phrase.plain(MariaDbServer.lastError(log())));
            }
        }
    }

    @Override
    public void check(Login login) throws DatabaseException, IOException, InterruptedException {
        CommandResult result =
                run(
                        List.of(
                                program(programs.check()),
                                clientOptions(),
                                "--all-databases",
                                "--silent"),
                        "");
        require(result);
        if (result.output().lines().anyMatch(line -> line.matches("(?i)error\\s*:.*"))) {
            throw new DatabaseException(
                    Phrase.plain(
                            result.output().lines().limit(3).collect(Collectors.joining(" "))));
        }
    }

    /**
     * The GTIDs leap ahead, so that a standby of the replaced data finds no position to resume at.
     */
    @Override
    protected void makeLive() throws IOException {
        String position =
                dialect.leap(seed.position(), Files.getLastModifiedTime(work).toInstant());
        new DataFiles(live).write(data, DataFiles.FIRST_START, position);
        site.mark(data, new Lineage(seed.lineage()).branch().id());
    }

    @Override
    protected List<ConfigurationFiles.Sent> configuration() {
        return seed.configuration();
    }

    @Override
    protected String stopSignal() {
        return "TERM";
    }
}
