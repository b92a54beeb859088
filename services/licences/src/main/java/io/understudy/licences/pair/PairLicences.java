package io.understudy.licences.pair;

import io.understudy.licences.centre.CentreLink;
import io.understudy.licences.centre.SiteBook;
import io.understudy.licences.file.HostIdentity;
import io.understudy.licences.file.PairLicence;
import io.understudy.licences.file.SignedFile;
import io.understudy.licences.file.SignedKind;
import io.understudy.licences.name.ServerKeys;
import io.understudy.licences.store.LicenceFields;
import io.understudy.licences.store.RandomWords;
import io.understudy.licences.view.IssuedLicence;
import io.understudy.licences.view.LicenceFile;
import io.understudy.licences.view.LicensedHost;
import io.understudy.licences.view.ListedSite;
import io.understudy.licences.view.PairActivation;
import io.understudy.licences.view.PairLicensing;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.store.BoundSql;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One licence for two servers. It is made for the main server's host, and the same file is
 * activated there as main and on one other host as standby.
 */
public final class PairLicences {

    private static final String MAIN = "MAIN";
    private static final String STANDBY = "STANDBY";

    private final ServerKeys keys;
    private final CentreLink centre;
    private final SiteBook sites;
    private final Clock clock;
    private final SecureRandom random;

    public PairLicences(
            ServerKeys keys, CentreLink centre, SiteBook sites, Clock clock, SecureRandom random) {
        this.keys = keys;
        this.centre = centre;
        this.sites = sites;
        this.clock = clock;
        this.random = random;
    }

    /** Returns the id of a host: made from what tells machines apart, without giving that away. */
    public static String hostId(String machine) {
        return grouped(RandomWords.hash("understudy host " + machine.strip()));
    }

    private static String grouped(String digits) {
        return digits.substring(0, 16).toUpperCase(Locale.ROOT).replaceAll("(.{4})(?=.)", "$1-");
    }

    /** Notes which host a node has now. */
    public static void introduce(Connection connection, LicensedHost host) throws SQLException {
        BoundSql.change(
                connection,
                "INSERT INTO understudy_licence_host VALUES (?, ?, ?) ON CONFLICT (node) DO UPDATE SET id = excluded.id, class = excluded.class",
                host.node(),
                host.id(),
                host.hostClass());
    }

    /** Returns hosts, activations and rules. */
    public PairLicensing all(Connection connection) throws SQLException {
        return new PairLicensing(
                hosts(connection), activations(connection), ClassRows.all(connection));
    }

    private static List<LicensedHost> hosts(Connection connection) throws SQLException {
        return BoundSql.all(
                connection,
                "SELECT node, id, class FROM understudy_licence_host ORDER BY node",
                row -> new LicensedHost(row.getString(1), row.getString(2), row.getString(3)));
    }

    private static LicensedHost host(Connection connection, String node)
            throws SQLException, ServiceException {
        return hosts(connection).stream()
                .filter(one -> one.node().equals(node))
                .findFirst()
                .orElseThrow(
                        () ->
                                new ServiceException(
                                        ServiceException.Kind.NOT_FOUND,
                                        "licences-node-unknown",
                                        node));
    }

    private List<PairActivation> activations(Connection connection) throws SQLException {
        return BoundSql.all(
                connection,
                "SELECT a.*, CASE WHEN h.id <> host THEN 'REPLACED' WHEN ends < ?::date THEN 'ENDED' ELSE 'VALID' END state"
                        + " FROM understudy_licence_activation a JOIN understudy_licence_host h USING (node) ORDER BY product, licence, role",
                row ->
                        new PairActivation(
                                row.getLong("id"),
                                row.getString("node"),
                                row.getString("role"),
                                row.getString("host"),
                                row.getString("licence"),
                                row.getString("product"),
                                row.getString("main_host"),
                                row.getString("main_class"),
                                Objects.requireNonNullElse(row.getString("ends"), ""),
                                row.getString("state")),
                LocalDate.now(clock));
    }

    /** Returns the licence by which a product may run on a node today. */
    public Optional<PairActivation> valid(Connection connection, String node, String product)
            throws SQLException {
        return activations(connection).stream()
                .filter(
                        one ->
                                one.state().equals("VALID")
                                        && one.node().equals(node)
                                        && one.product().equals(LicenceFields.plain(product)))
                .findFirst();
    }

    /**
     * Returns the file by which a licence is asked for; it names what was made for a former host of
     * the node.
     */
    public LicenceFile identity(Connection connection, String node, String applicant)
            throws SQLException, ServiceException {
        LicenceFields fields = new LicenceFields(0);
        String words = fields.remark("applicant", applicant);
        fields.check();
        List<String> replaced =
                activations(connection).stream()
                        .filter(
                                one ->
                                        one.node().equals(node)
                                                && one.role().equals(MAIN)
                                                && one.state().equals("REPLACED"))
                        .map(PairActivation::licence)
                        .toList();
        return SignedFile.write(
                SignedKind.HOST,
                node,
                new HostIdentity(host(connection, node), words, replaced),
                keys.signing(connection));
    }

    /** Makes a licence from the host file of a site, or of this licence server itself. */
    public IssuedLicence issue(
            Connection connection, SignedFile file, String typedProduct, String typedEnd)
            throws SQLException, ServiceException {
        LicenceFields fields = new LicenceFields(0);
        String product = fields.needed("product", typedProduct);
        String ends = fields.day("ends", typedEnd);
        fields.check();
        centre.requireIssuer(connection);
        file.requireSigner(
                Stream.concat(
                                Stream.of(keys.fingerprint(connection)),
                                sites.list(connection).stream().map(ListedSite::fingerprint))
                        .toList());
        HostIdentity asked = file.content(HostIdentity.class);
        PairLicence licence =
                new PairLicence(
                        file.signer(),
                        grouped(RandomWords.next(random)),
                        product,
                        asked.host(),
                        ends,
                        asked.replaces());
        return new IssuedLicence(
                licence.licence(),
                asked.host(),
                asked.applicant(),
                asked.replaces(),
                SignedFile.write(
                        SignedKind.PAIR,
                        product + "-" + asked.host().node(),
                        licence,
                        keys.signing(connection)));
    }

    /** Activates a licence on a node, as MAIN or STANDBY. */
    public void activate(Connection connection, SignedFile file, String node, String role)
            throws SQLException, ServiceException {
        file.requireSigner(List.of(centre.issuer(connection)));
        PairLicence licence = file.content(PairLicence.class);
        SignedFile.requireRecipient(licence.recipient(), keys.fingerprint(connection));
        LicenceFields fields = new LicenceFields(0);
        String ends = fields.day("ends", licence.ends());
        if (!Set.of(MAIN, STANDBY).contains(role)) {
            fields.add("role", FieldFault.NOT_OFFERED, role);
        }
        fields.check();
        if (!ends.isEmpty() && LocalDate.parse(ends).isBefore(LocalDate.now(clock))) {
            throw new ServiceException(
                    ServiceException.Kind.MALFORMED_REQUEST, "licences-pair-ended", ends);
        }
        LicensedHost host = host(connection, node);
        BoundSql.change(
                connection,
                "DELETE FROM understudy_licence_activation WHERE licence = ANY (?) AND product = ? AND node = ?",
                licence.replaces(),
                licence.product(),
                node);
        if (role.equals(STANDBY)) {
            requireMayBack(connection, host, licence);
        } else if (!host.id().equals(licence.main().id())) {
            throw new ServiceException(
                    ServiceException.Kind.MALFORMED_REQUEST,
                    "licences-pair-other-host",
                    licence.main().id(),
                    node,
                    host.id());
        }
        BoundSql.change(
                connection,
                "INSERT INTO understudy_licence_activation (node, role, host, licence, product, main_host, main_class, ends)"
                        + " VALUES (?, ?, ?, ?, ?, ?, ?, nullif(?, '')::date) ON CONFLICT (licence, role)"
                        + " DO UPDATE SET node = excluded.node, host = excluded.host",
                node,
                role,
                host.id(),
                licence.licence(),
                licence.product(),
                licence.main().id(),
                licence.main().hostClass(),
                ends);
    }

    private void requireMayBack(Connection connection, LicensedHost host, PairLicence licence)
            throws SQLException, ServiceException {
        if (host.id().equals(licence.main().id())) {
            throw new ServiceException(
                    ServiceException.Kind.MALFORMED_REQUEST,
                    "licences-pair-same-host",
                    host.node(),
                    host.id());
        }
        Map<String, String> mains = new HashMap<>();
        for (PairActivation one : activations(connection)) {
            if (!one.role().equals(STANDBY) || !one.state().equals("VALID")) {
                continue;
            }
            if (one.licence().equals(licence.licence()) && !one.node().equals(host.node())) {
                throw new ServiceException(
                        ServiceException.Kind.NAME_TAKEN, "licences-pair-has-standby", one.node());
            }
            if (one.node().equals(host.node()) && one.product().equals(licence.product())) {
                mains.put(one.mainHost(), one.mainClass());
            }
        }
        mains.put(licence.main().id(), licence.main().hostClass());
        if (!ClassRows.allow(
                ClassRows.all(connection), host.hostClass(), List.copyOf(mains.values()))) {
            throw new ServiceException(
                    ServiceException.Kind.MALFORMED_REQUEST,
                    "licences-pair-class",
                    host.node(),
                    host.hostClass(),
                    ClassRows.together(mains.values().stream()));
        }
    }

    /** Takes an activation away. */
    public void deactivate(Connection connection, long id) throws SQLException, ServiceException {
        if (BoundSql.change(
                        connection, "DELETE FROM understudy_licence_activation WHERE id = ?", id)
                == 0) {
            throw new ServiceException(ServiceException.Kind.NOT_FOUND, "part-no-number", id);
        }
    }
}
