package io.understudy.storage.mariadb.snapshot;

import io.understudy.storage.mariadb.snapshot.Definition.Kind;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.ClientProgram;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.Scratch;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A running {@code mariadb-dump} of the tables, followed by the definitions of everything else; as
 * a whole an ordinary script for the {@code mariadb} client.
 */
final class MariaDump implements Dump {

    private static final Duration END = Duration.ofHours(1);

    private final Access access;
    private final String name;
    private final Scratch scratch;
    private final ClientProgram program;
    private final DumpedRows rows;
    private final InputStream content;

    /**
     * Begins one.
     *
     * @param session says what there is beside tables; not used afterwards
     * @param whole whether the rows are dumped too
     * @param mariadbDump the program
     */
    MariaDump(Connection session, Access access, boolean whole, Path mariadbDump)
            throws SQLException, EngineException {
        String database = access.database();
        MariaHistory history = MariaHistory.of(session, database);
        List<String> script =
                Definitions.script(
                        Definitions.TABLE,
                        Definitions.of(session, database),
                        lacks(session, database, history));
        List<String> options = new ArrayList<>();
        if (MariaSessions.isMySql(session)) {
            options.add("--set-gtid-purged=OFF");
        }
        if (!whole) {
            options.add("--no-data");
        } else if (history.copied()) {
            options.add("--loose-dump-history");
        }
        for (String view : Definitions.names(session, database, Kind.VIEW)) {
            options.add("--ignore-table=" + database + "." + view);
        }
        this.access = access;
        this.name = mariadbDump.getFileName().toString();
        this.scratch = Scratch.in(access.scratch());
        try {
            List<String> arguments = arguments(MariaSessions.options(access, scratch));
            arguments.addAll(options);
            arguments.addAll(List.of("--", database));
            this.program = ClientProgram.reading(mariadbDump, arguments, Map.of(), scratch);
        } catch (EngineException e) {
            scratch.close();
            throw e;
        }
        this.rows = new DumpedRows(program.output());
        byte[] after =
                (String.join(";\n", script) + ";\nCOMMIT;\n").getBytes(StandardCharsets.UTF_8);
        this.content = new SequenceInputStream(rows, new ByteArrayInputStream(after));
    }

    /** Returns what the dump does not have, for people. */
    private static List<String> lacks(Connection session, String database, MariaHistory history)
            throws SQLException {
        List<String> lacks = new ArrayList<>();
        if (history.kept() && !history.copied()) {
            lacks.add("the history of its tables (" + history.obstacle() + ")");
        }
        List<String> grants = MariaRights.toSee(session, database);
        if (!grants.isEmpty()) {
            lacks.add(
                    "objects that the backup user cannot see on the source (%s)"
                            .formatted(String.join(" ", grants)));
        }
        return lacks;
    }

    private static List<String> arguments(Path options) {
        return new ArrayList<>(
                List.of(
                        "--defaults-file=" + options,
                        "--single-transaction",
                        "--quick",
                        "--skip-triggers",
                        "--skip-add-locks",
                        "--skip-lock-tables",
                        "--skip-comments",
                        "--no-autocommit",
                        "--no-tablespaces"));
    }

    @Override
    public InputStream content() {
        return content;
    }

    @Override
    public Map<String, Long> finish() throws EngineException {
        var complaint = program.finish(END);
        if (complaint.isPresent()) {
            throw MariaTrouble.of(
                    access, "heard.copy-dumping", name, access.database(), complaint.get());
        }
        return rows.counted();
    }

    @Override
    public void close() {
        program.close();
        scratch.close();
    }
}
