package io.understudy.part.control;

import java.sql.SQLException;
import java.util.Objects;

/** Translates database errors into messages for users. */
public final class DatabaseErrors {

    private static final System.Logger LOG = System.getLogger(DatabaseErrors.class.getName());

    private DatabaseErrors() {}

    /** Logs the error without row contents, and returns the refusal for it. */
    public static ServiceException translate(SQLException error) {
        // A batch quotes its statement's values, and further lines may quote a row.
        SQLException cause = Objects.requireNonNullElse(error.getNextException(), error);
        LOG.log(
                System.Logger.Level.WARNING,
                "A database request failed: {0}",
                String.valueOf(cause.getMessage()).lines().findFirst().orElse(""));
        if (isOutOfConnections(cause)) {
            return new ServiceException(ServiceException.Kind.DATABASE_BUSY, "part-database-full");
        }
        // A pool that cannot connect reports no SQL state.
        String state = Objects.requireNonNullElse(cause.getSQLState(), "08001");
        String key =
                switch (state) {
                    case "57014" -> "part-database-slow";
                    case "55P03", "40P01" -> "part-database-locked";
                    default ->
                            state.matches("(08|25|57P).*")
                                    ? "part-database-away"
                                    : "part-database-refuses";
                };
        return new ServiceException(ServiceException.Kind.PART_SILENT, key);
    }

    /** Returns whether the server, the database or the role has reached its connection limit. */
    public static boolean isOutOfConnections(SQLException error) {
        return "53300".equals(error.getSQLState());
    }
}
