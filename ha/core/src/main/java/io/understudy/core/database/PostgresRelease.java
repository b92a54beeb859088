package io.understudy.core.database;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Which PostgreSQL a program is.
 *
 * @param major a copy is opened only by programs of the same one
 * @param number all of it, like 18.6
 */
public record PostgresRelease(int major, String number) {

    /** What Understudy's databases are made for. */
    public static final int MAJOR = 18;

    /** Builds that a distribution made say so behind the number. */
    private static final Pattern SAID = Pattern.compile("\\(PostgreSQL\\) (([0-9]{1,4})\\S*)");

    /** Returns what {@code postgres --version} says; empty: it is no PostgreSQL. */
    public static Optional<PostgresRelease> said(String output) {
        Matcher said = SAID.matcher(output);
        return said.find()
                ? Optional.of(new PostgresRelease(Integer.parseInt(said.group(2)), said.group(1)))
                : Optional.empty();
    }
}
