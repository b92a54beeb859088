package io.understudy.storage.mariadb.snapshot;

import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.text.Phrase;
import java.sql.SQLException;
import java.util.Optional;

/** Complaints of MariaDB and its programs, in one sentence with a next step. */
final class MariaTrouble {

    static final int NO_ACCESS_TO_DATABASE = 1044;
    static final int WRONG_PASSWORD = 1045;
    static final int MISSING_DATABASE = 1049;
    static final int SYNTAX = 1064;
    static final int NO_ACCESS_TO_TABLE = 1142;
    static final int MISSING_TABLE = 1146;
    static final int LOCKED = 1205;
    static final int DEADLOCK = 1213;
    static final int NEEDS_PRIVILEGE = 1227;
    static final int NO_ACCESS_TO_ROUTINE = 1370;
    static final int BINARY_LOG = 1419;

    /** A definer without an account on this server. */
    static final int NO_SUCH_DEFINER = 1449;

    /** By a foreign key. */
    static final int REFERRED_TO = 1451;

    private static final int NO_PASSWORD_ACCOUNT = 1698;
    private static final int READ_ONLY = 1290;
    private static final int UNKNOWN_TIME_ZONE = 1298;
    static final int TOO_LARGE = 1153;

    private MariaTrouble() {}

    /** Says what a server complained of. */
    static EngineException of(Access access, SQLException e) {
        String state = String.valueOf(e.getSQLState());
        if (state.startsWith("08")) {
            return new EngineException(
                    Phrase.of("heard.copy-silent", server(access)),
                    Phrase.of("heard.do-start-engine"),
                    e);
        }
        // The driver begins with "(conn=7) " and may append the statement.
        String said =
                String.valueOf(e.getMessage())
                        .lines()
                        .findFirst()
                        .orElse("")
                        .replaceFirst("^\\(conn=\\d+\\) ", "");
        int code = e.getErrorCode();
        Phrase what =
                refusal(access, code)
                        .orElseGet(
                                () ->
                                        Phrase.of(
                                                "heard.copy-says",
                                                server(access),
                                                fault(access, code, said)));
        return new EngineException(what, mend(access, code, said), e);
    }

    /**
     * Says what a program complained of. Only its first sentence: what follows may show data.
     *
     * @param what says what {@code program} could not do with {@code database}
     */
    static EngineException of(
            Access access, String what, String program, String database, String complaint) {
        MariaComplaint reason = MariaComplaint.in(complaint);
        Phrase why =
                refusal(access, reason.code())
                        .orElseGet(() -> fault(access, reason.code(), reason.said()));
        return new EngineException(
                Phrase.of(what, program, database, why),
                mend(access, reason.code(), reason.said()));
    }

    private static Phrase server(Access access) {
        return Phrase.of("backup.server-at", "MariaDB/MySQL", access.host(), access.port());
    }

    /** Returns what the server does not grant at all; empty: it is something else. */
    private static Optional<Phrase> refusal(Access access, int code) {
        Phrase server = server(access);
        return switch (code) {
            case MISSING_DATABASE ->
                    Optional.of(Phrase.of("heard.copy-no-database", access.database(), server));
            case WRONG_PASSWORD ->
                    Optional.of(Phrase.of("heard.copy-password", server, access.user()));
            case NO_PASSWORD_ACCOUNT ->
                    Optional.of(Phrase.of("heard.copy-no-password", server, access.user()));
            case BINARY_LOG ->
                    Optional.of(Phrase.of("heard.copy-binary-log", server, access.user()));
            default -> Optional.empty();
        };
    }

    private static Phrase fault(Access access, int code, String said) {
        return switch (code) {
            case TOO_LARGE -> Phrase.of("heard.copy-large-row");
            // The server's words after "near" would be data.
            case SYNTAX -> Phrase.of("heard.copy-bad-dump");
            case 1217, REFERRED_TO -> Phrase.of("heard.copy-referred", access.database());
            default -> Phrase.plain(said);
        };
    }

    private static Phrase mend(Access access, int code, String said) {
        return switch (code) {
            case MISSING_DATABASE -> Phrase.of("heard.do-create-database");
            case WRONG_PASSWORD -> Phrase.of("heard.do-password");
            case NO_PASSWORD_ACCOUNT -> Phrase.of("heard.do-copier");
            case NO_ACCESS_TO_DATABASE, NO_ACCESS_TO_TABLE, 1143, NO_ACCESS_TO_ROUTINE ->
                    MariaRights.mend(access);
            case BINARY_LOG -> Phrase.of("heard.do-trust-log");
            case LOCKED, DEADLOCK -> Phrase.of("heard.do-end-lock");
            case TOO_LARGE -> Phrase.of("heard.do-packet");
            case READ_ONLY, NEEDS_PRIVILEGE -> forbidden(access, code, said);
            case SYNTAX -> Phrase.of("heard.do-other-set");
            case 2006, 2013 -> Phrase.of("heard.do-see-end");
            case 1217, REFERRED_TO -> Phrase.of("heard.do-grant-other", access.user());
            case UNKNOWN_TIME_ZONE -> Phrase.of("heard.do-time-zones");
            case 1021, 1114 -> Phrase.of("heard.do-free-disk");
            default -> Phrase.of("heard.do-engine-log", "MariaDB/MySQL");
        };
    }

    private static Phrase forbidden(Access access, int code, String said) {
        if (said.contains("secure-timestamp") || said.contains("BINLOG REPLAY")) {
            return Phrase.of("heard.do-timestamp");
        }
        return code == READ_ONLY ? Phrase.of("heard.do-setting") : MariaRights.mend(access);
    }
}
