package io.understudy.licences.centre;

import io.understudy.licences.account.EntitlementBook;
import io.understudy.licences.file.CentreAnswer;
import io.understudy.licences.file.SignedFile;
import io.understudy.licences.file.SignedKind;
import io.understudy.licences.file.SiteInvitation;
import io.understudy.licences.file.SiteRequest;
import io.understudy.licences.name.ServerKeys;
import io.understudy.licences.name.ServerName;
import io.understudy.licences.store.RandomWords;
import io.understudy.licences.view.BroughtFile;
import io.understudy.licences.view.Entitlement;
import io.understudy.licences.view.LicenceFile;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.ManyRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The centre's side: it receives the accounts and usage of sites, and sends them their
 * entitlements.
 */
public final class SiteBook {

    /** Where sites call, at the products' port. */
    public static final String PATH = "/v1/synchronisation";

    private final ServerKeys keys;
    private final ServerName name;
    private final Clock clock;

    private record Site(long id, String name, String secret, String key, long number) {}

    public SiteBook(ServerKeys keys, ServerName name, Clock clock) {
        this.keys = keys;
        this.name = name;
        this.clock = clock;
    }

    /** Returns whether a secret is that of an invitation. */
    public boolean knows(Connection connection, String secret) throws SQLException {
        return BoundSql.number(
                        connection,
                        "SELECT id FROM understudy_licence_site WHERE secret = ?",
                        RandomWords.hash(secret))
                != 0;
    }

    /**
     * Takes a site's request unless it has a newer one, and answers in any case.
     *
     * @param called the name by which the site has called; empty for a file
     */
    public BroughtFile answer(Connection connection, SignedFile file, String called)
            throws SQLException, ServiceException {
        SiteRequest request = file.content(SiteRequest.class);
        SignedFile.requireRecipient(request.recipient(), keys.fingerprint(connection));
        Optional<Site> invited =
                BoundSql.first(
                                connection,
                                "SELECT id, name, secret, key, number FROM understudy_licence_site WHERE id = ?",
                                row ->
                                        new Site(
                                                row.getLong(1),
                                                row.getString(2),
                                                row.getString(3),
                                                row.getString(4),
                                                row.getLong(5)),
                                request.site())
                        .filter(
                                one ->
                                        SiteInvitation.proof(one.secret(), file.signer())
                                                .equals(request.proof()));
        file.requireSigner(
                invited.map(one -> Objects.requireNonNullElse(one.key(), file.signer())).stream()
                        .toList());
        Site site = invited.orElseThrow();
        boolean newer = request.number() > site.number();
        if (newer) {
            // A licence server is one site: a second invitation moves it.
            BoundSql.change(
                    connection,
                    "UPDATE understudy_licence_site SET key = NULL WHERE key = ?",
                    file.signer());
            BoundSql.change(
                    connection,
                    "UPDATE understudy_licence_site SET key = ?, number = ?, url = ?, called = ?, seen = ? WHERE id = ?",
                    file.signer(),
                    request.number(),
                    request.url(),
                    called,
                    clock.instant(),
                    site.id());
            take(connection, site.id(), request.accounts());
        }
        CentreAnswer answer =
                new CentreAnswer(
                        file.signer(),
                        Math.max(site.number(), request.number()),
                        request.number() >= site.number(),
                        clock.millis(),
                        name.url(connection),
                        entitled(connection, "site", site.id()));
        BoundSql.change(
                connection,
                "UPDATE understudy_licence_account SET synchronised = ? WHERE site = ?",
                clock.instant(),
                site.id());
        return new BroughtFile(
                file.kind().name(),
                site.name(),
                file.signer(),
                newer ? request.accounts().size() : 0,
                answer.entitlements(),
                SignedFile.write(SignedKind.ANSWER, site.name(), answer, keys.signing(connection)),
                List.of());
    }

    private static void take(Connection connection, long site, List<SiteRequest.Used> accounts)
            throws SQLException {
        String id = Long.toString(site);
        ManyRows.execute(
                connection,
                "INSERT INTO understudy_licence_account (site, name, note, closed) SELECT a::bigint, b, c, d::boolean"
                        + " FROM unnest(?, ?, ?, ?) t (a, b, c, d) ON CONFLICT (coalesce(site, 0), name)"
                        + " DO UPDATE SET note = excluded.note, closed = excluded.closed",
                accounts.stream()
                        .map(
                                one ->
                                        new String[] {
                                            id,
                                            one.name(),
                                            one.note(),
                                            Boolean.toString(one.closed())
                                        })
                        .toList());
        BoundSql.change(
                connection,
                "DELETE FROM understudy_licence_usage WHERE account IN (SELECT id FROM understudy_licence_account WHERE site = ?)",
                site);
        ManyRows.execute(
                connection,
                "INSERT INTO understudy_licence_usage SELECT id, c, d::bigint, e::bigint, f::bigint, nullif(g, '')::timestamptz"
                        + " FROM unnest(?, ?, ?, ?, ?, ?, ?) t (a, b, c, d, e, f, g)"
                        + " JOIN understudy_licence_account ON coalesce(site, 0) = a::bigint AND name = b",
                accounts.stream()
                        .flatMap(
                                one ->
                                        one.products().stream()
                                                .map(
                                                        use ->
                                                                new String[] {
                                                                    id,
                                                                    one.name(),
                                                                    use.product(),
                                                                    Long.toString(use.registered()),
                                                                    Long.toString(use.used()),
                                                                    Long.toString(use.reports()),
                                                                    use.overSince()
                                                                }))
                        .toList());
    }

    /** Returns the entitlements of one account of a site, as a file. */
    public LicenceFile entitlements(Connection connection, long account)
            throws SQLException, ServiceException {
        String recipient =
                BoundSql.first(
                                connection,
                                "SELECT key FROM understudy_licence_site s JOIN understudy_licence_account a ON a.site = s.id"
                                        + " WHERE a.id = ? AND key IS NOT NULL",
                                row -> row.getString(1),
                                account)
                        .orElseThrow(
                                () ->
                                        new ServiceException(
                                                ServiceException.Kind.MALFORMED_REQUEST,
                                                "licences-site-unheard"));
        List<CentreAnswer.Entitled> one = entitled(connection, "id", account);
        return SignedFile.write(
                SignedKind.ENTITLEMENTS,
                one.get(0).name(),
                new CentreAnswer(recipient, 0, false, clock.millis(), name.url(connection), one),
                keys.signing(connection));
    }

    private static List<CentreAnswer.Entitled> entitled(
            Connection connection, String column, long value) throws SQLException {
        Map<Long, List<Entitlement>> entitlements = new HashMap<>();
        List<CentreAnswer.Entitled> accounts =
                BoundSql.all(
                        connection,
                        "SELECT id, name, note FROM understudy_licence_account WHERE "
                                + column
                                + " = ? ORDER BY name",
                        row ->
                                new CentreAnswer.Entitled(
                                        row.getString(2),
                                        row.getString(3),
                                        entitlements.computeIfAbsent(
                                                row.getLong(1), id -> new ArrayList<>())),
                        value);
        EntitlementBook.of(connection, entitlements.keySet())
                .forEach(one -> entitlements.get(one.account()).add(one.entitlement()));
        return accounts;
    }
}
