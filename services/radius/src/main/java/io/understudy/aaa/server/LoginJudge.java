package io.understudy.aaa.server;

import io.understudy.aaa.eap.EapRequest;
import io.understudy.aaa.explanation.RejectionRecorder;
import io.understudy.aaa.journal.LoginRecord;
import io.understudy.aaa.login.ChargeableIdentities;
import io.understudy.aaa.login.LoginReasons;
import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.login.LoginVerdict.Outcome;
import io.understudy.aaa.login.Logins;
import io.understudy.aaa.login.ReplySize;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.place.PlaceAnswer;
import io.understudy.aaa.place.PlaceWish;
import io.understudy.aaa.place.SessionPlaces;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.RuleRequest;
import io.understudy.aaa.policy.RuleTrace;
import io.understudy.aaa.policy.SessionLimit;
import io.understudy.aaa.policy.VoucherNames;
import io.understudy.aaa.pool.PoolClient;
import io.understudy.aaa.proxy.FederationClients;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Decides logins, whichever way their passwords come, and has each written down. */
final class LoginJudge {

    private static final System.Logger LOG = System.getLogger(LoginJudge.class.getName());

    /**
     * Devices that can tell every ten minutes that a session lasts: without that, the session of a
     * device that has lost its power looks like one that goes on, and takes its user's place.
     */
    private static final Attribute UPDATES =
            Dictionary.named("Acct-Interim-Interval").orElseThrow().with("600", 0);

    private final Logins logins;
    private final Optional<SessionPlaces> places;
    private final Optional<TermsEnforcer> terms;
    private final FederationClients federation;
    private final ChargeableIdentities identities;
    private final Consumer<LoginRecord> record;
    private final RejectionRecorder rejections = new RejectionRecorder();
    private final Clock clock;
    private final String node;

    /**
     * @param places empty without a database: then nobody's sessions are limited
     */
    LoginJudge(
            Logins logins,
            Optional<SessionPlaces> places,
            Optional<TermsEnforcer> terms,
            FederationClients federation,
            ChargeableIdentities identities,
            Consumer<LoginRecord> record,
            Clock clock,
            String node) {

        this.logins = logins;
        this.places = places;
        this.terms = terms;
        this.federation = federation;
        this.identities = identities;
        this.record = record;
        this.clock = clock;
        this.node = node;
    }

    /** Decides a login of a device; the verdict may come from another thread. */
    void judge(RadiusCall call, Policy policy, Consumer<LoginVerdict> then) {
        ask(
                new Login(call.packet(), call.device(), call.from(), clock.instant()),
                Logins.method(call.packet()),
                policy,
                then);
    }

    boolean isSlow(RadiusCall call, Policy policy) {
        return logins.isSlow(call.packet(), call.device(), policy);
    }

    /** Decides on the credentials that an EAP method has brought. */
    void judgePassword(
            EapRequest request, String method, Policy policy, Consumer<LoginVerdict> then) {
        ask(
                new Login(request.packet(), request.device(), request.from(), clock.instant()),
                method,
                policy,
                then);
    }

    /** Decides on the user whom a verified certificate names. */
    void judgeCertificate(
            EapRequest request, boolean principalName, Policy policy, Consumer<LoginVerdict> then) {
        Login login =
                new Login(request.packet(), request.device(), request.from(), clock.instant());
        Policy traced = policy.traced(login.trace());
        whenDecided(
                principalName
                        ? logins.askByPrincipalName(login.packet(), traced, login.at())
                        : CompletableFuture.completedFuture(
                                logins.decideProven(login.packet(), traced, login.at())),
                verdict -> end(login, "EAP-TLS", verdict, policy, then));
    }

    /** Returns whether the tables accept a user without a row, as a default profile may. */
    boolean acceptsCertificate(EapRequest request, Policy policy) {
        Login login =
                new Login(request.packet(), request.device(), request.from(), clock.instant());
        return logins.decideProven(login.packet(), policy, login.at()).outcome()
                == Outcome.ACCEPTED;
    }

    /** Logs a verdict that was reached elsewhere, if it ends the login. */
    void log(
            Packet request,
            Device device,
            InetSocketAddress from,
            String method,
            LoginVerdict verdict,
            RuleTrace trace) {
        finish(
                new Login(request, device, from, clock.instant(), trace),
                method,
                verdict,
                logged -> {});
    }

    /** A login that is decided on. */
    private record Login(
            Packet packet, Device device, InetSocketAddress from, Instant at, RuleTrace trace) {
        private Login(Packet packet, Device device, InetSocketAddress from, Instant at) {
            this(packet, device, from, at, new RuleTrace());
        }

        private Login {
            packet = RuleRequest.withSource(VoucherNames.separate(packet), from.getAddress());
        }
    }

    private void ask(Login login, String method, Policy policy, Consumer<LoginVerdict> then) {
        CompletableFuture<LoginVerdict> asked =
                logins.ask(
                        login.packet(), login.device(), policy.traced(login.trace()), login.at());
        if (asked.isDone()) {
            end(login, method, asked.join(), policy, then);
            return;
        }
        whenDecided(asked, verdict -> end(login, method, verdict, policy, then));
    }

    private static void whenDecided(
            CompletableFuture<LoginVerdict> asked, Consumer<LoginVerdict> then) {
        asked.thenAccept(then)
                .exceptionally(
                        e -> {
                            LOG.log(System.Logger.Level.ERROR, "a login failed", e);
                            return null;
                        });
    }

    /** Checks the quotas, then the session limit. Only a login that passes both gets an address. */
    private void end(
            Login login,
            String method,
            LoginVerdict verdict,
            Policy policy,
            Consumer<LoginVerdict> then) {
        Consumer<LoginVerdict> done = decided -> finish(login, method, decided, then);
        Consumer<LoginVerdict> admitted = decided -> assignAddress(login, decided, policy, done);
        checkQuotas(
                login,
                ReplySize.checked(
                        withIdentity(login, forSite(login, verdict), policy), login.packet()),
                policy,
                decided -> limitSessions(login, decided, policy, admitted));
    }

    /** A user at another site gets an address there. */
    private LoginVerdict forSite(Login login, LoginVerdict verdict) {
        if (verdict.terms().pools().isEmpty() || !federation.contains(login.from().getAddress())) {
            return verdict;
        }
        return new LoginVerdict(
                verdict.outcome(),
                verdict.why(),
                verdict.rule(),
                verdict.answer(),
                verdict.limit(),
                verdict.terms().withoutPools());
    }

    private LoginVerdict withIdentity(Login login, LoginVerdict verdict, Policy policy) {
        return verdict.outcome() == Outcome.ACCEPTED
                        && ChargeableIdentities.isRequested(login.packet())
                ? verdict.withUsual(identities.of(user(login, policy), login.packet()))
                : verdict;
    }

    private void checkQuotas(
            Login login, LoginVerdict verdict, Policy policy, Consumer<LoginVerdict> then) {
        if (terms.isEmpty()) {
            then.accept(TermsEnforcer.withoutDatabase(verdict));
        } else if (verdict.terms().quotas().isEmpty()) {
            then.accept(verdict);
        } else {
            String user = user(login, policy);
            whenDecided(
                    terms.get()
                            .checkQuotas(
                                    verdict,
                                    user,
                                    name -> logins.user(name, policy).equals(user),
                                    login.at().atZone(clock.getZone())),
                    then);
        }
    }

    private void assignAddress(
            Login login, LoginVerdict verdict, Policy policy, Consumer<LoginVerdict> then) {
        if (TermsEnforcer.needsAddress(verdict)) {
            PoolClient client =
                    PoolClient.of(user(login, policy), login.packet(), login.from().getAddress());
            whenDecided(terms.orElseThrow().assignAddress(verdict, client), then);
        } else {
            then.accept(verdict);
        }
    }

    private void limitSessions(
            Login login, LoginVerdict verdict, Policy policy, Consumer<LoginVerdict> then) {
        if (verdict.limit().isEmpty()) {
            then.accept(verdict);
        } else if (places.isEmpty()) {
            then.accept(verdict.withNote("sessions are limited only with a database"));
        } else {
            SessionLimit limit = verdict.limit().get();
            String user = user(login, policy);
            PlaceWish wish =
                    new PlaceWish(
                            user,
                            name -> logins.user(name, policy).equals(user),
                            limit.most(),
                            login.packet(),
                            login.from().getAddress());
            LoginVerdict usual = verdict.withUsual(UPDATES);
            places.get().ask(wish, place -> then.accept(with(place, usual, limit)));
        }
    }

    private String user(Login login, Policy policy) {
        return logins.user(login.packet().text(Attribute.USER_NAME), policy);
    }

    private static LoginVerdict with(PlaceAnswer place, LoginVerdict verdict, SessionLimit limit) {
        if (!place.free()) {
            return verdict.turnedDown(place.why(), limit.rule());
        }
        return place.why().isEmpty() ? verdict : verdict.withNote(place.why());
    }

    private void finish(
            Login login, String method, LoginVerdict verdict, Consumer<LoginVerdict> then) {
        then.accept(verdict);
        if (verdict.outcome() == Outcome.ACCEPTED || verdict.outcome() == Outcome.REFUSED) {
            String sent = login.packet().text(Attribute.USER_NAME);
            String logged =
                    LoginReasons.isUnknownUser(verdict.why()) ? VoucherNames.masked(sent) : sent;
            LoginRecord entry = recordOf(login, logged, method, verdict);
            // An explanation quotes the request.
            record.accept(
                    logged.equals(sent)
                            ? rejections.explain(entry, login.trace(), login.packet())
                            : entry);
        }
    }

    private LoginRecord recordOf(Login login, String user, String method, LoginVerdict verdict) {
        Packet packet = login.packet();
        String port = packet.text(Attribute.NAS_PORT_ID);
        return new LoginRecord(
                login.at(),
                verdict.outcome() == Outcome.ACCEPTED,
                user,
                method,
                packet.text(Attribute.CALLING_STATION_ID),
                login.device().name(),
                login.from().getAddress().getHostAddress(),
                port.isEmpty()
                        ? packet.first(Attribute.NAS_PORT)
                                .map(a -> Dictionary.of(Attribute.NAS_PORT).show(a.value()))
                                .orElse("")
                        : port,
                verdict.why(),
                verdict.rule(),
                node);
    }
}
