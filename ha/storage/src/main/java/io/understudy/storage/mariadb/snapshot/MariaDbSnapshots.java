package io.understudy.storage.mariadb.snapshot;

import static io.understudy.storage.mariadb.snapshot.MariaSessions.in;
import static io.understudy.storage.mariadb.snapshot.MariaSessions.quoted;
import static io.understudy.storage.snapshot.Sql.column;
import static io.understudy.storage.snapshot.Sql.execute;

import io.understudy.core.copy.HostFacts;
import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.ClientPrograms;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.storage.snapshot.Snapshots;
import io.understudy.storage.snapshot.Sql;
import io.understudy.text.Phrase;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * MariaDB 10.6 and newer, whose RENAME TABLE is whole even if the server is killed. The user has
 * all rights on the database and on those whose names begin with its name. Safe for use by several
 * threads.
 */
public final class MariaDbSnapshots implements Snapshots {

    private static final int LONGEST_NAME = 64;

    private final ProgramSearch places;
    private final boolean mysql;

    /** Uses the client programs of this host. */
    public MariaDbSnapshots() {
        this(ProgramSearch.ofPath());
    }

    /** Uses the client programs found there. */
    public MariaDbSnapshots(ProgramSearch places) {
        this(places, false);
    }

    private MariaDbSnapshots(ProgramSearch places, boolean mysql) {
        this.places = places;
        this.mysql = mysql;
    }

    /** Returns the same for MySQL 8.4, with its own client programs. */
    public static MariaDbSnapshots forMySql(ProgramSearch places) {
        return new MariaDbSnapshots(places, true);
    }

    /** Returns a client program by the name it has now or had before MariaDB 10.5. */
    private Path program(String name, String older) throws EngineException {
        if (mysql) {
            // MariaDB, from version 10 on, installs its programs under these names too.
            return ClientPrograms.installed(places, older)
                    .filter(program -> program.major() < 10)
                    .map(ClientPrograms.Installed::path)
                    .findFirst()
                    .orElseThrow(
                            () ->
                                    new EngineException(
                                            Phrase.of("heard.copy-no-program", older),
                                            Phrase.of("heard.do-package", "mysql-client")));
        }
        return Stream.of(name, older)
                .flatMap(one -> places.all(one).stream())
                .findFirst()
                .orElseThrow(
                        () ->
                                new EngineException(
                                        Phrase.of("heard.copy-no-program", name),
                                        Phrase.of("heard.do-package", "mariadb-client")));
    }

    @Override
    public HostFacts.Engine facts(Access access) throws EngineException {
        return in(access, session -> facts(session, access.database()));
    }

    @Override
    public Dump dump(Access access) throws EngineException {
        return dump(access, true);
    }

    @Override
    public Dump outline(Access access) throws EngineException {
        return dump(access, false);
    }

    private Dump dump(Access access, boolean rows) throws EngineException {
        Path program = program("mariadb-dump", "mysqldump");
        return in(
                access,
                session -> {
                    MariaSwap.active(session, access.database()).settle();
                    return new MariaDump(session, access, rows, program);
                });
    }

    @Override
    public LoadingDump load(Access access, Beside into) throws EngineException {
        String target = beside(access, into);
        long packet =
                in(
                        access,
                        session -> {
                            clear(session, access, into);
                            execute(session, "CREATE DATABASE " + quoted(target));
                            return Long.parseLong(
                                    column(session, "SELECT @@global.max_allowed_packet").get(0));
                        });
        return new MariaLoad(access, target, packet, program("mariadb", "mysql"));
    }

    @Override
    public Map<String, Long> rows(Access access, Beside which) throws EngineException {
        String name = beside(access, which);
        return in(
                access,
                session -> {
                    session.setCatalog(name);
                    return MariaTables.rows(session, name);
                });
    }

    @Override
    public void swap(Access access, Consumer<String> ended) throws EngineException {
        beside(access, Beside.INCOMING);
        in(
                access,
                session -> {
                    MariaSwap.standby(session, access.database(), ended).bringIn();
                    return true;
                });
    }

    @Override
    public void back(Access access, Consumer<String> ended) throws EngineException {
        beside(access, Beside.PREVIOUS);
        in(
                access,
                session -> {
                    MariaSwap.standby(session, access.database(), ended).back();
                    return true;
                });
    }

    @Override
    public boolean has(Access access, Beside which) throws EngineException {
        String name = beside(access, which);
        return in(access, session -> MariaSwap.active(session, access.database()).has(name));
    }

    @Override
    public void drop(Access access, Beside which) throws EngineException {
        beside(access, which);
        in(
                access,
                session -> {
                    clear(session, access, which);
                    return true;
                });
    }

    /** Drops one beside the live database. Drills are also done where a service uses that. */
    private static void clear(Connection session, Access access, Beside which)
            throws SQLException, EngineException {
        String live = access.database();
        MariaSwap swap =
                which == Beside.DRILL || which == Beside.TRIAL
                        ? MariaSwap.active(session, live)
                        : MariaSwap.standby(session, live, client -> {});
        swap.settle();
        String name = which.of(live);
        new MariaReaders(session, true, client -> {}, name)
                .despite("DROP DATABASE IF EXISTS " + quoted(name));
    }

    private static HostFacts.Engine facts(Connection session, String database) throws SQLException {
        List<List<String>> found =
                Sql.rows(
                        session,
                        "SELECT default_character_set_name, default_collation_name"
                                + " FROM information_schema.schemata WHERE schema_name = ?",
                        database);
        String known =
                """
                SELECT @@character_set_server, @@collation_server, version(),
                       @@lower_case_table_names,
                       (SELECT coalesce(sum(data_length + index_length), 0)
                        FROM information_schema.tables WHERE table_schema = ?)
                """;
        List<String> server = Sql.rows(session, known, database).get(0);
        List<String> kind = found.isEmpty() ? server : found.get(0);
        Map<String, String> traits =
                Map.of(
                        "encoding", kind.get(0),
                        "collation", kind.get(1),
                        "lower case table names", server.get(3));
        List<String> missing = MariaRights.missing(session, database);
        return new HostFacts.Engine(
                MariaSessions.isMySql(session) ? "MySQL" : "MariaDB",
                server.get(2).split("-")[0],
                Long.parseLong(server.get(4)),
                !found.isEmpty(),
                missing.isEmpty(),
                traits,
                Stream.concat(missing.stream(), MariaRights.toEnd(session).stream()).toList());
    }

    private static String beside(Access access, Beside which) throws EngineException {
        String name = which.of(access.database());
        if (name.codePointCount(0, name.length()) > LONGEST_NAME) {
            throw new EngineException(
                    Phrase.of("heard.copy-long-name", access.database()),
                    Phrase.of("heard.do-shorter", 55));
        }
        return name;
    }
}
