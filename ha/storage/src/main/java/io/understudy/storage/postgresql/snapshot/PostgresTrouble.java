package io.understudy.storage.postgresql.snapshot;

import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.postgresql.util.PSQLException;

/** Complaints of PostgreSQL and its programs, in one sentence with a next step. */
final class PostgresTrouble {

    private static final Phrase ROOM = Phrase.of("heard.do-postgres-room");

    /** Words of servers and programs, and what to do about them; the first that is found counts. */
    private static final List<Map.Entry<String, String>> MENDS =
            List.of(
                    Map.entry("row-level security", "heard.do-rls"),
                    Map.entry("role \"", "heard.do-role"),
                    Map.entry("tablespace \"", "heard.do-tablespace"),
                    Map.entry("event trigger", "heard.do-event-trigger"),
                    Map.entry("create extension", "heard.do-create-extension"),
                    Map.entry("extension", "heard.do-extension"),
                    Map.entry("must be superuser", "heard.do-superuser"),
                    Map.entry("unrecognized configuration parameter", "heard.do-same-major"),
                    Map.entry("violates check constraint", "heard.do-stable"),
                    Map.entry("No space left", "heard.do-postgres-room"),
                    Map.entry("disk full", "heard.do-postgres-room"),
                    Map.entry("too many connections", "heard.do-connections"),
                    Map.entry("too many clients", "heard.do-parallel"),
                    Map.entry("magic string", "heard.do-other-set"),
                    Map.entry("end of file", "heard.do-other-set"),
                    Map.entry("unsupported version", "heard.do-same-programs"),
                    Map.entry("lock", "heard.do-table-lock"),
                    Map.entry("permission denied", "heard.do-own-all"),
                    Map.entry("does not exist", "heard.do-schemas"));

    /** A server translates its messages by lc_messages, but not its SQLSTATE. */
    private static final Map<String, String> ADVICE_BY_STATE =
            Map.of(
                    "23514", "heard.do-stable",
                    "3F000", "heard.do-schemas",
                    "40P01", "heard.do-table-lock",
                    "42P01", "heard.do-schemas",
                    "53300", "heard.do-connections",
                    "55P03", "heard.do-table-lock");

    private PostgresTrouble() {}

    /** Says what a server complained of. */
    static EngineException of(Access access, SQLException e) {
        String state = e.getSQLState() == null ? "" : e.getSQLState();
        Phrase server = Phrase.of("backup.server-at", "PostgreSQL", access.host(), access.port());
        String user = access.user();
        if (state.equals("28P01") || state.equals("08004")) {
            return new EngineException(
                    Phrase.of("heard.copy-password", server, user),
                    Phrase.of("heard.do-password"),
                    e);
        }
        if (state.equals("28000")) {
            return new EngineException(
                    Phrase.of("heard.copy-not-in", server, user, said(e)),
                    Phrase.of("heard.do-create-user"),
                    e);
        }
        if (state.startsWith("08") || state.equals("57P03")) {
            return new EngineException(
                    Phrase.of("heard.copy-silent", server), Phrase.of("heard.do-start-engine"), e);
        }
        if (isRowSecurity(e)) {
            return new EngineException(
                    Phrase.of("heard.copy-says", server, said(e)),
                    advice(access, "heard.do-rls"),
                    e);
        }
        return switch (state) {
            case "3D000" ->
                    new EngineException(
                            Phrase.of("heard.copy-no-database", access.database(), server),
                            Phrase.of("heard.do-create-database"),
                            e);
            case "42501" ->
                    new EngineException(
                            Phrase.of("heard.copy-not-allowed", server, user, said(e)),
                            Phrase.of("heard.do-own"),
                            e);
            case "55006" ->
                    new EngineException(
                            Phrase.of("heard.copy-clients", server, said(e)),
                            Phrase.of("heard.do-stop-users"),
                            e);
            case "53100" -> new EngineException(Phrase.of("heard.copy-no-room", server), ROOM, e);
            default ->
                    new EngineException(
                            Phrase.of("heard.copy-says", server, said(e)),
                            mend(access, said(e), ADVICE_BY_STATE.get(state)),
                            e);
        };
    }

    /** It shares its SQLSTATE with other missing rights; the reporting routine tells it apart. */
    private static boolean isRowSecurity(SQLException e) {
        return said(e).contains("row-level security")
                || (e instanceof PSQLException server
                        && server.getServerErrorMessage() != null
                        && "check_enable_rls".equals(server.getServerErrorMessage().getRoutine()));
    }

    private static Phrase advice(Access access, String key) {
        return Phrase.of(key, PostgresSessions.quoted(access.user()));
    }

    /**
     * Says what a program complained of. Only its first sentence: what follows may show data.
     *
     * @param what says what {@code program} could not do with {@code database}
     */
    static EngineException of(
            Access access, String what, String program, String database, String complaint) {
        String reason = reason(complaint);
        return new EngineException(
                Phrase.of(what, program, database, reason), mend(access, reason, null));
    }

    /** Returns the first error that a program tells of. */
    static String reason(String complaint) {
        String first =
                complaint
                        .lines()
                        .filter(line -> line.contains("rror:") || line.contains("ERROR:"))
                        .findFirst()
                        .orElse(complaint.lines().findFirst().orElse(""));
        return first.replaceFirst("^.*?(ERROR|error): +", "").replaceFirst("^.*ERROR: +", "");
    }

    /**
     * Returns the advice for the English words in {@code reason}, else {@code otherwise} if not
     * null.
     */
    private static Phrase mend(Access access, String reason, String otherwise) {
        return MENDS.stream()
                .filter(mend -> reason.contains(mend.getKey()))
                .findFirst()
                .map(Map.Entry::getValue)
                .or(() -> Optional.ofNullable(otherwise))
                .map(key -> advice(access, key))
                .orElseGet(() -> Phrase.of("heard.do-engine-log", "PostgreSQL"));
    }

    /** Says that a file of our own cannot be written or read. */
    static EngineException unwritable(Path file, IOException e) {
        return new EngineException(
                Phrase.of("heard.copy-file", file, e), Phrase.of("heard.do-room"), e);
    }

    /** Returns what a server said, in one line. */
    static String said(SQLException e) {
        if (e instanceof PSQLException server && server.getServerErrorMessage() != null) {
            return String.valueOf(server.getServerErrorMessage().getMessage());
        }
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }
}
