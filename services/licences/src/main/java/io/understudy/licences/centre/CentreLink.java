package io.understudy.licences.centre;

import io.understudy.licences.account.EntitlementBook;
import io.understudy.licences.account.UsageBook;
import io.understudy.licences.file.CentreAnswer;
import io.understudy.licences.file.SignedFile;
import io.understudy.licences.file.SignedKind;
import io.understudy.licences.file.SiteInvitation;
import io.understudy.licences.file.SiteRequest;
import io.understudy.licences.name.ServerKeys;
import io.understudy.licences.name.ServerName;
import io.understudy.licences.store.KeptSetting;
import io.understudy.licences.store.RandomWords;
import io.understudy.licences.view.BroughtFile;
import io.understudy.licences.view.CentreState;
import io.understudy.licences.view.Entitlement;
import io.understudy.licences.view.LicenceFile;
import io.understudy.licences.view.ProductStanding;
import io.understudy.part.control.ServiceException;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.ManyRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A site's side: it tells the centre its accounts and their use, and takes entitlements. All of its
 * state is in the database, so either node goes on where the other was cut.
 */
public final class CentreLink {

    private static final KeptSetting<Joined> JOINED = new KeptSetting<>("centre", Joined.class);
    private static final KeptSetting<Progress> PROGRESS =
            new KeptSetting<>("synchronisation", Progress.class);
    private static final KeptSetting<String> TOLD_URL = new KeptSetting<>("told", String.class);
    private static final KeptSetting<Boolean> OFFLINE = new KeptSetting<>("offline", Boolean.class);
    private static final KeptSetting<String[]> FORMER_CENTRES =
            new KeptSetting<>("former-centres", String[].class);
    private static final int MAX_CENTRES = 20;
    private static final Duration AFTER_TROUBLE = Duration.ofMinutes(1);

    private final ServerKeys keys;
    private final ServerName name;
    private final UsageBook usage;
    private final Duration every;
    private final Clock clock;

    /**
     * The centre, as its invitation has it.
     *
     * @param urls where it wants to be called, then where it last answered
     * @param secret sealed
     */
    record Joined(
            String fingerprint,
            long site,
            String siteName,
            List<String> urls,
            String authority,
            String secret) {}

    /**
     * How far the two are.
     *
     * @param number of the newest request
     * @param answered when the last answer came; empty before the first
     */
    record Progress(long number, String answered, long dueMillis, String trouble) {}

    public CentreLink(
            ServerKeys keys, ServerName name, UsageBook usage, Duration every, Clock clock) {
        this.keys = keys;
        this.name = name;
        this.usage = usage;
        this.every = every;
        this.clock = clock;
    }

    /** Returns the centre; empty if this licence server issues its entitlements itself. */
    public static Optional<CentreState> state(Connection connection) throws SQLException {
        Optional<Joined> joined = JOINED.read(connection);
        if (joined.isEmpty()) {
            return Optional.empty();
        }
        Progress progress = PROGRESS.require(connection);
        return Optional.of(
                new CentreState(
                        joined.get().urls().get(0),
                        joined.get().fingerprint(),
                        joined.get().siteName(),
                        progress.answered(),
                        Instant.ofEpochMilli(progress.dueMillis()).toString(),
                        progress.trouble(),
                        BoundSql.number(
                                connection,
                                "SELECT count(*) FROM understudy_licence_account WHERE site IS NULL AND synchronised IS NULL")));
    }

    static Joined joined(Connection connection) throws SQLException, ServiceException {
        return JOINED.read(connection)
                .orElseThrow(
                        () ->
                                new ServiceException(
                                        ServiceException.Kind.NOT_FOUND, "licences-centre-none"));
    }

    /** Takes an invitation. Another centre than the present one is refused: leave that first. */
    public BroughtFile join(Connection connection, SignedFile file)
            throws SQLException, ServiceException {
        SiteInvitation invitation = file.content(SiteInvitation.class);
        if (file.signer().equals(keys.fingerprint(connection))) {
            throw new ServiceException(
                    ServiceException.Kind.MALFORMED_REQUEST, "licences-invitation-own");
        }
        Optional<Joined> present = JOINED.read(connection);
        if (present.isPresent()) {
            file.requireSigner(List.of(present.get().fingerprint()));
        }
        JOINED.write(
                connection,
                new Joined(
                        file.signer(),
                        invitation.site(),
                        invitation.siteName(),
                        List.of(checked(invitation.url())),
                        invitation.authority(),
                        keys.seal(invitation.secret())));
        PROGRESS.write(
                connection,
                new Progress(
                        PROGRESS.read(connection).map(Progress::number).orElse(0L),
                        "",
                        clock.millis(),
                        ""));
        return new BroughtFile(
                file.kind().name(),
                invitation.url(),
                file.signer(),
                0,
                0,
                null,
                unusedCodes(connection));
    }

    private static List<BroughtFile.UnusedCodes> unusedCodes(Connection connection)
            throws SQLException {
        return BoundSql.all(
                connection,
                "SELECT product, quantity, count(*) FROM understudy_licence_code"
                        + " WHERE issued IS NULL AND NOT revoked GROUP BY 1, 2 ORDER BY 1, 2",
                row ->
                        new BroughtFile.UnusedCodes(
                                row.getString(1), row.getLong(2), row.getLong(3)));
    }

    /** Returns the keys of the present centre and of the former ones, newest first. */
    public static List<String> fingerprints(Connection connection) throws SQLException {
        return Stream.concat(
                        JOINED.read(connection).map(Joined::fingerprint).stream(),
                        FORMER_CENTRES.read(connection).stream().flatMap(Arrays::stream))
                .distinct()
                .limit(MAX_CENTRES)
                .toList();
    }

    /** Returns whether the centre's last answer came as a file. */
    public static boolean isOffline(Connection connection) throws SQLException {
        return OFFLINE.read(connection).orElse(false);
    }

    private static String checked(String url) throws ServiceException {
        if (!url.matches("https://([a-z0-9.-]+|\\[[0-9a-f:]+]):\\d{1,5}")) {
            throw SignedFile.damaged();
        }
        return url;
    }

    /** Leaves the centre; its entitlements stay, as this licence server's own. */
    public static void leave(Connection connection) throws SQLException, ServiceException {
        joined(connection);
        FORMER_CENTRES.write(connection, fingerprints(connection).toArray(String[]::new));
        OFFLINE.remove(connection);
        JOINED.remove(connection);
        BoundSql.change(connection, "UPDATE understudy_licence_entitlement SET central = false");
        BoundSql.change(
                connection,
                "UPDATE understudy_licence_account SET told = NULL, synchronised = NULL,"
                        + " entitled = NULL WHERE site IS NULL");
    }

    /** Has the centre hear of a change without waiting for the schedule. */
    public static void soon(Connection connection, Clock clock) throws SQLException {
        Optional<Progress> now = PROGRESS.read(connection);
        if (now.isPresent() && now.get().trouble().isEmpty()) {
            PROGRESS.write(
                    connection,
                    new Progress(now.get().number(), now.get().answered(), clock.millis(), ""));
        }
    }

    /** Returns whether the schedule asks for a call; also where the clock was set back. */
    public boolean isDue(Connection connection) throws SQLException {
        if (JOINED.read(connection).isEmpty()) {
            return false;
        }
        long left = PROGRESS.require(connection).dueMillis() - clock.millis();
        return left <= 0 || left > every.toMillis();
    }

    /** Makes the next request. */
    public LicenceFile request(Connection connection) throws SQLException, ServiceException {
        Joined centre = joined(connection);
        Progress before = PROGRESS.require(connection);
        long number = before.number() + 1;
        PROGRESS.write(
                connection,
                new Progress(number, before.answered(), before.dueMillis(), before.trouble()));
        // A name or an account that changes after this is not the one that the answer confirms.
        TOLD_URL.write(connection, name.url(connection));
        BoundSql.change(
                connection,
                "UPDATE understudy_licence_account SET told = coalesce(told, ?) WHERE site IS NULL",
                number);
        List<SiteRequest.Used> used = ownAccounts(connection);
        String proof =
                SiteInvitation.proof(
                        RandomWords.hash(keys.open(centre.secret())), keys.fingerprint(connection));
        return SignedFile.write(
                SignedKind.REQUEST,
                centre.siteName(),
                new SiteRequest(
                        centre.fingerprint(),
                        centre.site(),
                        proof,
                        number,
                        name.url(connection),
                        used),
                keys.signing(connection));
    }

    private List<SiteRequest.Used> ownAccounts(Connection connection) throws SQLException {
        String own = " FROM understudy_licence_account WHERE site IS NULL";
        List<Long> ids = BoundSql.all(connection, "SELECT id" + own, row -> row.getLong(1));
        Map<Long, List<ProductStanding>> products = usage.of(connection, ids);
        return BoundSql.all(
                connection,
                "SELECT name, note, closed, id" + own + " ORDER BY name",
                row ->
                        new SiteRequest.Used(
                                row.getString(1),
                                row.getString(2),
                                row.getBoolean(3),
                                products.getOrDefault(row.getLong(4), List.of())));
    }

    /**
     * Takes an answer, or a file of entitlements.
     *
     * @param from the address that has just given it; empty for a file, which may be old
     */
    public BroughtFile take(Connection connection, SignedFile file, Optional<String> from)
            throws SQLException, ServiceException {
        Optional<Joined> joined = JOINED.read(connection);
        file.requireSigner(joined.map(Joined::fingerprint).stream().toList());
        Joined centre = joined.orElseThrow();
        CentreAnswer answer = file.content(CentreAnswer.class);
        SignedFile.requireRecipient(answer.recipient(), keys.fingerprint(connection));
        Instant issued = Instant.ofEpochMilli(answer.issuedMillis());
        List<String> names = answer.accounts().stream().map(CentreAnswer.Entitled::name).toList();
        if (from.isEmpty()
                && BoundSql.number(
                                connection,
                                "SELECT count(*) FROM understudy_licence_account WHERE site IS NULL AND name = ANY (?) AND entitled > ?",
                                names,
                                issued)
                        > 0) {
            throw new ServiceException(
                    ServiceException.Kind.MALFORMED_REQUEST, "licences-file-old", issued);
        }
        entitle(connection, answer, names, issued);
        if (file.kind() == SignedKind.ANSWER) {
            answered(connection, answer);
            OFFLINE.write(connection, from.isEmpty());
            List<String> urls =
                    Stream.of(
                                    checked(answer.url()),
                                    from.orElse(centre.urls().get(centre.urls().size() - 1)))
                            .distinct()
                            .toList();
            JOINED.write(
                    connection,
                    new Joined(
                            centre.fingerprint(),
                            centre.site(),
                            centre.siteName(),
                            urls,
                            centre.authority(),
                            centre.secret()));
        }
        return new BroughtFile(
                file.kind().name(),
                answer.url(),
                file.signer(),
                names.size(),
                answer.entitlements(),
                null,
                List.of());
    }

    private static void entitle(
            Connection connection, CentreAnswer answer, List<String> names, Instant issued)
            throws SQLException, ServiceException {
        ManyRows.execute(
                connection,
                "INSERT INTO understudy_licence_account (name, note, told) SELECT a, b, 0 FROM unnest(?, ?) t (a, b) ON CONFLICT DO NOTHING",
                answer.accounts().stream()
                        .map(one -> new String[] {one.name(), one.note()})
                        .toList());
        Map<String, Long> ids =
                BoundSql.byFirst(
                        connection,
                        "UPDATE understudy_licence_account SET entitled = ? WHERE site IS NULL AND name = ANY (?) RETURNING name, id",
                        row -> row.getLong(2),
                        issued,
                        names);
        List<EntitlementBook.Owned> all = new ArrayList<>();
        for (CentreAnswer.Entitled account : answer.accounts()) {
            for (Entitlement one : account.entitlements()) {
                all.add(
                        new EntitlementBook.Owned(
                                ids.get(account.name()), EntitlementBook.checked(one, true)));
            }
        }
        BoundSql.change(
                connection,
                "DELETE FROM understudy_licence_entitlement WHERE central AND account = ANY (?::bigint[])",
                ids.values());
        EntitlementBook.write(connection, all);
    }

    /**
     * A site that was restored from a copy has lower numbers than the centre knows: it asks again.
     */
    private void answered(Connection connection, CentreAnswer answer) throws SQLException {
        Progress before = PROGRESS.require(connection);
        if (answer.taken()) {
            BoundSql.change(
                    connection,
                    "UPDATE understudy_licence_account SET synchronised = ? WHERE site IS NULL AND told <= ?",
                    clock.instant(),
                    answer.number());
        }
        boolean more =
                !answer.taken()
                        || !TOLD_URL.read(connection).equals(Optional.of(name.url(connection)))
                        || BoundSql.number(
                                        connection,
                                        "SELECT count(*) FROM understudy_licence_account WHERE site IS NULL AND told IS NULL")
                                > 0;
        PROGRESS.write(
                connection,
                new Progress(
                        Math.max(before.number(), answer.number()),
                        answer.taken() ? clock.instant().toString() : before.answered(),
                        clock.millis() + (more ? 0 : every.toMillis()),
                        ""));
    }

    /** Notes why a call has failed; the next comes in a minute. */
    void troubled(Connection connection, String trouble) throws SQLException {
        Progress before = PROGRESS.require(connection);
        PROGRESS.write(
                connection,
                new Progress(
                        before.number(),
                        before.answered(),
                        clock.millis() + AFTER_TROUBLE.toMillis(),
                        trouble));
    }

    String secret(Joined centre) throws SQLException {
        return keys.open(centre.secret());
    }
}
