package io.understudy.part.health;

import java.util.Map;
import java.util.Objects;

/**
 * Work that a running service fails to do. The node raises an alarm for it, but never restarts or
 * moves the service.
 *
 * @param object the name of the client or home server; empty for the database
 * @param cause a code that depends on the kind; for the database, the SQL state
 * @param details named values for the alarm's texts; never a secret
 */
public record ServiceFault(Kind kind, String object, String cause, Map<String, String> details) {

    private static final int MAX_ERROR_LENGTH = 200;

    /** What is affected. */
    public enum Kind {
        CLIENT,
        HOME_SERVER,
        SESSIONS,
        REVOCATION,
        DATABASE
    }

    /** Returns the start of an error message. Further lines may quote a row with its secret. */
    public static String excerpt(String message) {
        String line =
                Objects.toString(message, "")
                        .lines()
                        .findFirst()
                        .orElse("")
                        .replaceAll("\\p{Cntrl}", " ");
        return line.substring(0, Math.min(line.length(), MAX_ERROR_LENGTH));
    }
}
