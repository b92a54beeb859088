package io.understudy.cli.freeradius;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The address of a source database: {@code ENGINE://USER@HOST[:PORT]/DATABASE[?OPTIONS]}. */
record DatabaseUrl(boolean mariadb, String user, String location) {

    private static final Pattern FORM =
            Pattern.compile(
                    "(?:jdbc:)?(postgres(?:ql)?|mariadb|mysql)://(?:([^:/]+)@)?([^@/]+/[^@/?]+(?:\\?.*)?)");
    private static final int CONNECT_SECONDS = 10;
    private static final int READ_SECONDS = 600;

    /**
     * Returns nothing for another form, or one with a password, which the process list would show.
     */
    static Optional<DatabaseUrl> parse(String url) {
        Matcher parts = FORM.matcher(url);
        return parts.matches() && !url.toLowerCase(Locale.ROOT).contains("password=")
                ? Optional.of(
                        new DatabaseUrl(
                                parts.group(1).startsWith("m"),
                                Objects.toString(parts.group(2), "radius"),
                                parts.group(3)))
                : Optional.empty();
    }

    Connection connect(String password) throws SQLException {
        int unitsPerSecond = mariadb ? 1000 : 1;
        Properties properties = new Properties();
        properties.setProperty("user", user);
        properties.setProperty("password", password);
        properties.setProperty(
                "connectTimeout", Integer.toString(CONNECT_SECONDS * unitsPerSecond));
        properties.setProperty("socketTimeout", Integer.toString(READ_SECONDS * unitsPerSecond));
        if (mariadb) {
            properties.setProperty("allowLocalInfile", "false");
            properties.setProperty("tinyInt1isBit", "false");
        }
        return DriverManager.getConnection(
                (mariadb ? "jdbc:mariadb://" : "jdbc:postgresql://") + location, properties);
    }
}
