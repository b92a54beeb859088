package io.understudy.storage.postgresql;

import io.understudy.os.files.DurableFile;
import io.understudy.storage.adoption.ConfigurationFiles;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.Progress;
import io.understudy.storage.restore.RestoreOptions;
import io.understudy.storage.restore.RestoredCopy;
import io.understudy.storage.snapshot.Sql;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.postgresql.util.PasswordUtil;

/** Restores PostgreSQL by its own archive recovery, in single-user mode. */
final class PostgresRestore extends RestoredCopy {
    /** The copy's timeline is this far beyond the live one, so that no standby can confuse them. */
    static final int TIMELINE_GAP = 10;

    private static final String PRELOADED = "shared_preload_libraries";

    /** In hexadecimal, so that no name is taken for a message of the server. */
    private static final String LIST_UNLOGGED =
            "SELECT encode(convert_to(oid::regclass::text, 'UTF8'), 'hex') AS unlogged FROM pg_class WHERE relkind = 'r' AND relpersistence = 'u' ORDER BY relname";

    private static final Pattern UNLOGGED = Pattern.compile("unlogged = \"(\\p{XDigit}+)\"");

    private List<ConfigurationFiles.Sent> configuration = List.of();
    private PostgresBinaries binaries;
    private int timeline;
    private LogPosition lastPiece = new LogPosition(0);

    PostgresRestore(DatabasePlace place, RestoreOptions options)
            throws DatabaseException, IOException {
        super(place, new PostgresEngine(), options);
    }

    @Override
    protected void read(InputStream backup) throws DatabaseException, IOException {
        if (place.isAdopted()) {
            configuration = ConfigurationFiles.receive(backup);
        }
        new SeedReader(Optional.of(data), live.account(), Progress.ignored(), () -> {})
                .read(backup);
        timeline = ControlFile.read(data).timeline();
        binaries = place.isAdopted() ? sitePrograms() : PostgresBinaries.of(options);
        // Of the site's settings, only the libraries that its tables need apply here.
        Path inData = data.resolve("postgresql.conf");
        String settings =
                (Files.exists(inData) ? Files.readString(inData, StandardCharsets.ISO_8859_1) : "")
                        + configuration.stream()
                                .map(file -> "\n" + file.text())
                                .collect(Collectors.joining());
        write(
                "postgresql.conf",
                SiteConfiguration.value(settings, PRELOADED)
                        .map(value -> PRELOADED + " = " + PostgresSettings.quoted(value) + "\n")
                        .orElse(""));
    }

    private PostgresBinaries sitePrograms() throws IOException {
        String major = Files.readString(data.resolve("PG_VERSION")).strip();
        Path programs =
                new PostgresEngine()
                        .locate(place.database().adoption().orElseThrow(), data)
                        .programs();
        PostgresBinaries found = new PostgresBinaries(programs.getParent());
        if (found.version().filter(version -> version.startsWith(major + ".")).isEmpty()) {
            throw new PhrasedIOException("storage.install-server", "PostgreSQL " + major, programs);
        }
        return found;
    }

    private Path write(String name, String text) throws IOException {
        live.replace(work.resolve(name), text.getBytes(StandardCharsets.UTF_8), "rw-------");
        return work.resolve(name);
    }

    @Override
    protected void stage(InputStream piece) throws IOException {
        WriteAheadLog.Staged staged = WriteAheadLog.stage(piece, data.resolve("pg_wal"), live);
        timeline = staged.timeline();
        lastPiece = staged.begin();
    }

    @Override
    public List<String> recover() throws DatabaseException, IOException, InterruptedException {
        // Recovery takes the first timeline that has no history file.
        for (int taken = Math.max(timeline, liveTimeline()) + TIMELINE_GAP;
                taken > timeline;
                taken--) {
            live.replace(
                    data.resolve("pg_wal").resolve(TimelineHistory.fileName(taken)),
                    new byte[0],
                    "rw-------");
        }
        live.own(Files.createFile(data.resolve("recovery.signal")));
        List<String> recovery =
                new ArrayList<>(
                        List.of(
                                "restore_command=false",
                                "hot_standby=off",
                                "recovery_target_timeline=" + timeline));
        recovery.addAll(RecoveryTarget.prepare(data, options.until(), lastPiece).settings());
        String output = execute(List.of("SET search_path = pg_catalog", LIST_UNLOGGED), recovery);
        return UNLOGGED.matcher(output)
                .results()
                .map(
                        found ->
                                new String(
                                        HexFormat.of().parseHex(found.group(1)),
                                        StandardCharsets.UTF_8))
                .toList();
    }

    private int liveTimeline() throws IOException {
        Path log = live.data().resolve("pg_wal");
        return !Files.isDirectory(log)
                ? 1
                : DurableFile.list(log).stream()
                        .map(file -> file.getFileName().toString())
                        .filter(name -> name.matches("[0-9A-F]{8}\\.history"))
                        .mapToInt(name -> Integer.parseInt(name, 0, 8, 16))
                        .max()
                        .orElse(1);
    }

    private String execute(List<String> statements, List<String> more)
            throws DatabaseException, IOException, InterruptedException {
        List<String> all = settings();
        all.addAll(more);
        return new SingleUser(binaries, (command, input, limit) -> run(command, input), true)
                .run(data, place.isAdopted() ? "postgres" : place.name(), statements, all, LIMIT);
    }

    /** They outrank what ALTER SYSTEM has left in the copy. */
    private List<String> settings() {
        List<String> settings = new ArrayList<>(RecoveryTarget.NONE);
        settings.addAll(
                List.of(
                        "config_file=" + work.resolve("postgresql.conf"),
                        "hba_file=" + work.resolve("pg_hba.conf"),
                        "ident_file=/dev/null",
                        "archive_mode=off",
                        "ssl=off",
                        "logging_collector=off",
                        "log_destination=stderr",
                        "lc_messages=C",
                        "synchronous_standby_names=",
                        "default_transaction_read_only=off"));
        return settings;
    }

    @Override
    public Login open(int wanted) throws DatabaseException, IOException, InterruptedException {
        int port = freePort(wanted);
        String password = UUID.randomUUID().toString();
        String user = place.isAdopted() ? place.superuser() : place.name();
        List<String> roles =
                Stream.of(user, place.superuser())
                        .distinct()
                        .map(role -> '"' + role + '"')
                        .toList();
        List<String> statements = new ArrayList<>(RolePasswords.statements(place));
        roles.forEach(
                role ->
                        statements.add(
                                "ALTER ROLE %s PASSWORD '%s'"
                                        .formatted(
                                                role,
                                                PasswordUtil.encodeScramSha256(
                                                        password.toCharArray()))));
        execute(statements, List.of());
        write(
                "pg_hba.conf",
                "host all %s 127.0.0.1/32 scram-sha-256\n".formatted(String.join(",", roles)));
        List<String> settings = settings();
        // The jobs of an extension must not run on the copy.
        settings.add("max_worker_processes=0");
        if (TemporaryServer.start(binaries, data, port, settings, this::start).isEmpty()) {
            throw new DatabaseException(Phrase.plain(Files.readString(log()).strip()));
        }
        return new Login(
                port,
                user,
                password,
                "PGPASSWORD=$(cat %s) psql -h %s -p %s -U %s %s"
                        .formatted(
                                ShellWord.of(savePassword(password)),
                                HOST,
                                port,
                                user,
                                place.isAdopted() ? "postgres" : place.name()));
    }

    @Override
    public void check(Login login) throws DatabaseException {
        try (Sessions sessions =
                Sessions.temporary(login.port(), place.superuser(), login.password())) {
            for (String database :
                    sessions.run(
                            LIMIT,
                            connection -> Sql.column(connection, UnloggedTables.DATABASES))) {
                try (Connection connection = sessions.openDatabase(database, LIMIT)) {
                    Sql.execute(connection, SingleUser.READ_ALL);
                }
            }
        } catch (SQLException e) {
            throw new DatabaseException(Phrase.cause(e), e);
        }
    }

    @Override
    protected void makeLive() throws DatabaseException, IOException, InterruptedException {
        if (live.exists() && liveTimeline() > ControlFile.read(data).timeline() - 2) {
            throw new DatabaseException("storage.restore-outdated", place);
        }
        if (host.isPresent()
                && !host.get().layout().programs().getParent().equals(binaries.directory())) {
            throw new PhrasedIOException(
                    "storage.install-server",
                    "PostgreSQL " + binaries.version().orElse(""),
                    live.data());
        }
        List<String> statements = new ArrayList<>(RolePasswords.statements(place));
        // The old standby may report any position in the fork's segment as flushed, which would
        // acknowledge the commits before that position.
        statements.add("SELECT pg_catalog.pg_switch_wal()");
        execute(statements, List.of());
    }

    @Override
    protected List<ConfigurationFiles.Sent> configuration() {
        return configuration;
    }

    @Override
    protected String stopSignal() {
        return "INT";
    }
}
