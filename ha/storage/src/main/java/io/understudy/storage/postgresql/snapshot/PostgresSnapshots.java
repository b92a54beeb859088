package io.understudy.storage.postgresql.snapshot;

import io.understudy.core.copy.HostFacts;
import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.storage.snapshot.Snapshots;
import io.understudy.storage.snapshot.Sql;
import io.understudy.text.Phrase;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * PostgreSQL 11 and newer. The user is the database's owner with CREATEDB, and then owns all that
 * is restored; or a superuser, and then everything keeps its owner. Safe for use by several
 * threads.
 */
public final class PostgresSnapshots implements Snapshots {

    private static final System.Logger LOG = System.getLogger(PostgresSnapshots.class.getName());

    /** PostgreSQL cuts longer names: what is beside the live database would be that itself. */
    private static final int LONGEST_NAME = 63;

    private static final String FACTS =
            """
            SELECT d.datname = ?, pg_encoding_to_char(d.encoding), d.datcollate, d.datctype,
                   coalesce(to_jsonb(d)->>'datlocprovider', 'c'),
                   CASE WHEN d.datname = ? THEN pg_database_size(d.oid) ELSE 0 END,
                   (SELECT rolsuper OR rolcreatedb AND (d.datname = 'template0'
                            OR pg_has_role(d.datdba, 'MEMBER'))
                    FROM pg_catalog.pg_roles WHERE rolname = user)
            FROM pg_catalog.pg_database d WHERE d.datname IN (?, 'template0')
            ORDER BY d.datname = ? DESC LIMIT 1
            """;

    /** Some, as a set does not say any number of traits. */
    private static final String EXTENSIONS =
            "SELECT extname, extversion FROM pg_catalog.pg_extension WHERE extname <> 'plpgsql'"
                    + " ORDER BY extname LIMIT 40";

    private final PostgresClients clients;

    /** Uses the client programs found there. */
    public PostgresSnapshots(ProgramSearch places) {
        this.clients = new PostgresClients(places);
    }

    @Override
    public HostFacts.Engine facts(Access access) throws EngineException {
        String name = access.database();
        return PostgresSessions.beside(
                access,
                session -> {
                    List<String> row = Sql.rows(session, FACTS, name, name, name, name).get(0);
                    boolean exists = row.get(0).equals("t");
                    Map<String, String> traits = new TreeMap<>();
                    traits.put("encoding", row.get(1));
                    traits.put("collation", row.get(2));
                    traits.put("locale", row.get(3));
                    traits.put("locale provider", row.get(4));
                    if (exists) {
                        traits.putAll(extensions(access));
                    }
                    return new HostFacts.Engine(
                            "PostgreSQL",
                            session.getMetaData().getDatabaseProductVersion().split(" ")[0],
                            Long.parseLong(row.get(5)),
                            exists,
                            "t".equals(row.get(6)),
                            traits,
                            List.of());
                });
    }

    /**
     * Returns the versions of a database's extensions: a dump leaves them to the other server. One
     * that lets nobody in tells none, and can be replaced all the same.
     */
    private static Map<String, String> extensions(Access access) {
        Map<String, String> versions = new TreeMap<>();
        try {
            PostgresSessions.in(access, access.database(), s -> Sql.rows(s, EXTENSIONS))
                    .forEach(row -> versions.put("extension " + row.get(0), row.get(1)));
        } catch (EngineException e) {
            LOG.log(System.Logger.Level.DEBUG, "extensions of " + access + " are unknown", e);
        }
        return versions;
    }

    @Override
    public boolean isEmpty(Access access) throws EngineException {
        return PostgresSessions.in(access, access.database(), PostgresRows::tables).isEmpty();
    }

    @Override
    public Dump dump(Access access) throws EngineException {
        return new PostgresDump(access, true, clients);
    }

    @Override
    public Dump outline(Access access) throws EngineException {
        return new PostgresDump(access, false, clients);
    }

    @Override
    public LoadingDump load(Access access, Beside into) throws EngineException {
        String target = beside(access, into);
        return PostgresSessions.beside(
                access,
                session -> {
                    PostgresDatabases databases = new PostgresDatabases(session);
                    databases.drop(target);
                    int major = session.getMetaData().getDatabaseMajorVersion();
                    return new PostgresLoad(access, target, major, databases.superuser(), clients);
                });
    }

    @Override
    public Map<String, Long> rows(Access access, Beside which) throws EngineException {
        String helpers = "SET max_parallel_workers_per_gather = " + PostgresSessions.helpers();
        return PostgresSessions.in(
                access,
                beside(access, which),
                session -> {
                    Sql.execute(session, helpers);
                    return PostgresRows.of(session);
                });
    }

    @Override
    public void swap(Access access, Consumer<String> ended) throws EngineException {
        String incoming = beside(access, Beside.INCOMING);
        String previous = beside(access, Beside.PREVIOUS);
        PostgresSessions.beside(
                access,
                session -> {
                    new PostgresSwap(session, access.database(), previous, ended).bringIn(incoming);
                    return true;
                });
    }

    @Override
    public void back(Access access, Consumer<String> ended) throws EngineException {
        String previous = beside(access, Beside.PREVIOUS);
        PostgresSessions.beside(
                access,
                session -> {
                    new PostgresSwap(session, access.database(), previous, ended).back();
                    return true;
                });
    }

    @Override
    public boolean has(Access access, Beside which) throws EngineException {
        String name = beside(access, which);
        return PostgresSessions.beside(access, s -> new PostgresDatabases(s).has(name));
    }

    @Override
    public void drop(Access access, Beside which) throws EngineException {
        String name = beside(access, which);
        PostgresSessions.beside(
                access,
                session -> {
                    new PostgresDatabases(session).drop(name);
                    return true;
                });
    }

    private static String beside(Access access, Beside which) throws EngineException {
        String name = which.of(access.database());
        if (name.getBytes(StandardCharsets.UTF_8).length > LONGEST_NAME) {
            throw new EngineException(
                    Phrase.of("heard.copy-long-name", access.database()),
                    Phrase.of("heard.do-shorter", 54));
        }
        return name;
    }
}
