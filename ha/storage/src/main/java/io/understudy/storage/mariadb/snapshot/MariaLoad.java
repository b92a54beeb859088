package io.understudy.storage.mariadb.snapshot;

import io.understudy.storage.mariadb.snapshot.Definition.Kind;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.ClientProgram;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.storage.snapshot.Scratch;
import io.understudy.text.Phrase;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A running {@code mariadb} client that reads the dump while it comes in. */
final class MariaLoad implements LoadingDump {

    private static final Duration END = Duration.ofHours(24);

    private final Access access;
    private final String name;
    private final String target;
    private final Scratch scratch;
    private final ClientProgram program;
    private final OutputStream content;
    private List<String> lacks = List.of();

    /**
     * Begins one.
     *
     * @param target an empty database
     * @param packet the server's {@code max_allowed_packet}
     * @param mariadb the program
     */
    MariaLoad(Access access, String target, long packet, Path mariadb) throws EngineException {
        this.access = access;
        this.name = mariadb.getFileName().toString();
        this.target = target;
        this.scratch = Scratch.in(access.scratch());
        try {
            List<String> arguments =
                    List.of(
                            "--defaults-file=" + MariaSessions.options(access, scratch),
                            "--batch",
                            "--binary-mode",
                            // It would write the data that a failed command has.
                            "--loose-skip-print-query-on-error",
                            "--",
                            target);
            this.program = ClientProgram.writing(mariadb, arguments, Map.of(), scratch);
        } catch (EngineException e) {
            scratch.close();
            throw e;
        }
        this.content =
                new FittedScript(
                        program.input(),
                        table -> SequenceDefaults.moved(table, access.database(), target),
                        packet);
    }

    @Override
    public OutputStream content() {
        return content;
    }

    @Override
    public void finish() throws EngineException {
        Optional<String> complaint = program.finish(END);
        if (complaint.isPresent()) {
            throw MariaTrouble.of(access, "heard.copy-loading", name, target, complaint.get());
        }
        lacks = MariaSessions.in(access, this::define);
    }

    /** Makes what is no table; returns what was not copied. */
    private List<String> define(Connection session) throws SQLException, EngineException {
        String table = MariaSessions.quoted(target, Definitions.TABLE);
        List<Definition> definitions =
                MariaTables.has(session, target, Definitions.TABLE)
                        ? Definitions.kept(session, table)
                        : List.of();
        // The client takes an end of its input anywhere between two commands for the end.
        if (definitions.isEmpty() || definitions.get(definitions.size() - 1).kind() != Kind.END) {
            throw new EngineException(
                    Phrase.of("heard.copy-cut", target), Phrase.of("heard.do-other-set"));
        }
        // Tried here, before anything live is touched; events must not begin to work here.
        List<Definition> tried =
                definitions.stream().map(d -> d.kind() == Kind.EVENT ? d.asleep() : d).toList();
        for (Kind kind : Kind.MADE) {
            Definitions.make(session, target, kind, tried);
        }
        return definitions.get(definitions.size() - 1).text().lines().toList();
    }

    @Override
    public List<Phrase> lacks() {
        return lacks.stream().map(Phrase::plain).toList();
    }

    @Override
    public void close() {
        program.close();
        scratch.close();
    }
}
