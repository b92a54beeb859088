package io.understudy.licences.pair;

import io.understudy.licences.file.LicenceGrant;
import io.understudy.licences.store.LicenceFields;
import io.understudy.licences.store.RandomWords;
import io.understudy.licences.view.LicensedHost;
import io.understudy.part.store.BoundSql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** Identifies the nodes' hosts, and tells products whether a node has a valid licence. */
public final class PairLicences {

    private static final String VALID = "VALID";

    private final Clock clock;

    /**
     * An activation as a product sees it.
     *
     * @param ends the last day, or empty
     * @param quantity today; 0 if the licence has none
     */
    public record Activation(String role, String ends, long quantity, String state) {}

    public PairLicences(Clock clock) {
        this.clock = clock;
    }

    /** Derives a host's ID from its machine ID, without revealing that. */
    public static String hostId(String machine) {
        return formatId(RandomWords.hash("understudy host " + machine.strip()));
    }

    /** Formats the first 16 hexadecimal digits as the ID of a host or licence. */
    public static String formatId(String digits) {
        return digits.substring(0, 16).toUpperCase(Locale.ROOT).replaceAll("(.{4})(?=.)", "$1-");
    }

    /** Records the host on which a node runs now. */
    public static void introduce(Connection connection, LicensedHost host) throws SQLException {
        BoundSql.change(
                connection,
                "INSERT INTO understudy_licence_host VALUES (?, ?, ?) ON CONFLICT (node)"
                        + " DO UPDATE SET id = excluded.id, class = excluded.class",
                host.node(),
                host.id(),
                host.hostClass());
    }

    /** Returns VALID, ENDED or REPLACED; {@code ends} is null for a perpetual licence. */
    public static String state(
            String activatedHost, String currentHost, LocalDate ends, LocalDate today) {
        if (!activatedHost.equals(currentHost)) {
            return "REPLACED";
        }
        return ends != null && ends.isBefore(today) ? "ENDED" : VALID;
    }

    /**
     * Returns the activation that lets a product run on a node today, with the largest quantity.
     */
    public Optional<Activation> valid(Connection connection, String node, String product)
            throws SQLException {
        List<Activation> all =
                BoundSql.all(
                        connection,
                        "SELECT role, ends, grants, host, h.id FROM understudy_licence_activation"
                                + " JOIN understudy_licence_host h USING (node)"
                                + " WHERE node = ? AND product = ? ORDER BY licence, role",
                        this::read,
                        node,
                        LicenceFields.plain(product));
        return all.stream()
                .filter(activation -> activation.state().equals(VALID))
                .max(Comparator.comparingLong(Activation::quantity));
    }

    /** Returns the next reduction of a product's quantity on a node. */
    public Optional<QuantityFall> nextFall(Connection connection, String node, String product)
            throws SQLException {
        return QuantityFall.next(
                BoundSql.all(
                        connection,
                        "SELECT grants FROM understudy_licence_activation"
                                + " JOIN understudy_licence_host h USING (node)"
                                + " WHERE node = ? AND product = ? AND host = h.id",
                        row -> LicenceGrant.parse(row.getString(1)),
                        node,
                        LicenceFields.plain(product)),
                LocalDate.now(clock));
    }

    private Activation read(ResultSet row) throws SQLException {
        LocalDate ends = row.getObject("ends", LocalDate.class);
        LocalDate today = LocalDate.now(clock);
        return new Activation(
                row.getString("role"),
                Objects.toString(ends, ""),
                LicenceGrant.quantityOn(LicenceGrant.parse(row.getString("grants")), today),
                state(row.getString("host"), row.getString("id"), ends, today));
    }
}
