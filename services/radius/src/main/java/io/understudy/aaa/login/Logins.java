package io.understudy.aaa.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.aaa.login.LoginVerdict.Outcome;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.MacAddress;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.KnownPassword;
import io.understudy.aaa.policy.KnownPassword.Form;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.Ruling;
import io.understudy.aaa.policy.VoucherNames;
import io.understudy.aaa.totp.TotpVerifier;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Says yes or no to a login, and why. Two servers with the same policy say the same. */
public final class Logins {

    static final String GARBLED =
            "the password cannot be read: the device seems to have another secret than here";

    private final SlowHashes hashes;
    private final Optional<DirectoryUsers> directory;
    private final Supplier<String> noTunnels;
    private final TotpLogins totp;

    /**
     * @param hashes remembers passwords that took long to check
     */
    public Logins(SlowHashes hashes) {
        this(hashes, () -> "", Optional.empty());
    }

    /** Creates an instance that verifies no one-time codes. */
    public Logins(
            SlowHashes hashes, Supplier<String> noTunnels, Optional<DirectoryUsers> directory) {
        this(hashes, noTunnels, directory, Optional.empty());
    }

    /**
     * @param noTunnels why methods like PEAP cannot be had here, and what to do
     * @param directory has the users whom the tables do not have, if the site has one
     * @param codes verifies one-time codes; without it users who need one are refused
     */
    public Logins(
            SlowHashes hashes,
            Supplier<String> noTunnels,
            Optional<DirectoryUsers> directory,
            Optional<TotpVerifier> codes) {
        this.totp = new TotpLogins(codes, hashes);
        this.directory = directory;
        this.hashes = hashes;
        this.noTunnels = noTunnels;
    }

    /** Returns the directory if a user is to be looked for there. */
    public Optional<DirectoryUsers> directoryOf(String name, Policy policy) {
        return directory.filter(users -> !policy.isForeign(name) && policy.isStranger(name));
    }

    /** Returns the directory if the user of a request is to be looked for there. */
    public Optional<DirectoryUsers> directoryOf(Packet request, Policy policy) {
        return MacLogin.candidate(request).filter(MacLogin::isConfirmedByDevice).isPresent()
                ? Optional.empty()
                : directoryOf(request.text(Attribute.USER_NAME), policy);
    }

    /** Returns the one name under which the sessions of a user count, however it is spelt. */
    public String user(String name, Policy policy) {
        return directoryOf(name, policy).isPresent() ? Policy.person(name) : policy.user(name);
    }

    /**
     * Decides a request that is proven to come from the device: at once, or from another thread
     * within four seconds if the directory is asked or a one-time code is verified.
     */
    public CompletableFuture<LoginVerdict> ask(
            Packet request, Device device, Policy policy, Instant now) {
        Optional<DirectoryUsers> users = directoryOf(request, policy);
        if (users.isPresent()
                && request.first(Attribute.EAP_MESSAGE).isEmpty()
                && shown(request, device).orElse(null) instanceof PlainPassword plain) {
            return users.get()
                    .logIn(request, plain.password(), policy, now)
                    .thenApply(Logins::byDirectory);
        }
        if (users.filter(DirectoryUsers::checksMsChap).isPresent()
                && request.first(Attribute.EAP_MESSAGE).isEmpty()
                && shown(request, device).orElse(null) instanceof MsChap2 msChap) {
            return users.get().logInByMsChap(request, msChap, policy, now);
        }
        LoginVerdict verdict = decide(request, device, policy, now);
        Optional<TotpLogins.Login> enrolled = totpLogin(verdict, request, policy, now);
        if (enrolled.isPresent() && request.first(Attribute.EAP_MESSAGE).isEmpty()) {
            Shown shown = shown(request, device).orElse(null);
            if (shown instanceof PlainPassword plain) {
                return totp.decideRadius(enrolled.get(), plain.password(), device);
            }
            Optional<KnownPassword> clear =
                    enrolled.get().ruling().passwords().stream()
                            .findFirst()
                            .filter(stored -> stored.form() == Form.CLEAR);
            if (shown != null && clear.isPresent()) {
                return totp.decideResponse(enrolled.get(), shown, clear.get());
            }
        }
        return CompletableFuture.completedFuture(verdict);
    }

    /**
     * Decides on a password that came by another protocol; the request says from where.
     *
     * @param code the response to the outcome {@link Outcome#CHALLENGED}
     */
    public CompletableFuture<LoginVerdict> ask(
            Packet request, byte[] password, Optional<String> code, Policy policy, Instant now) {
        LoginVerdict verdict =
                judge(request, policy, now, Optional.of(new PlainPassword(password, hashes)));
        return totpLogin(verdict, request, policy, now)
                .map(
                        login ->
                                code.isPresent()
                                        ? totp.decideBoth(login, password, code.get())
                                        : totp.decide(login, password, ""))
                .orElseGet(() -> CompletableFuture.completedFuture(verdict));
    }

    /** The tables alone refuse every user with a token. Returns such a login if only that did. */
    private static Optional<TotpLogins.Login> totpLogin(
            LoginVerdict verdict, Packet request, Policy policy, Instant now) {
        if (verdict.outcome() != Outcome.REFUSED) {
            return Optional.empty();
        }
        String name = request.text(Attribute.USER_NAME);
        return policy.totpRequirement(name, request, now)
                .map(
                        requirement ->
                                new TotpLogins.Login(
                                        request,
                                        requirement,
                                        policy.ruleOn(name, request, now),
                                        now))
                .filter(login -> login.ruling().refusal().isEmpty());
    }

    /** Returns the verdict that follows from {@link DirectoryUsers#logIn}. */
    public static LoginVerdict byDirectory(Optional<Ruling> said) {
        if (said.isEmpty()) {
            return new LoginVerdict(Outcome.UNKNOWN, DirectoryUsers.SILENT, "", List.of());
        }
        return said.get()
                .refusal()
                .map(r -> LoginVerdict.refused(r.why(), r.rule()).withAnswer(said.get().told()))
                .orElseGet(
                        () ->
                                accepted(
                                        "the password is right",
                                        DirectoryUsers.RULE,
                                        said.get(),
                                        List.of()));
    }

    /** Decides such a request by the tables alone. */
    public LoginVerdict decide(Packet request, Device device, Policy policy, Instant now) {
        if (request.first(Attribute.EAP_MESSAGE).isEmpty()) {
            return judge(request, policy, now, shown(request, device));
        }
        EapMd5 eap = new EapMd5(request, device, now);
        if (eap.isBeginning()) {
            return eap.challenge();
        }
        Optional<ChapDigest> digest = eap.digest();
        LoginVerdict verdict =
                digest.isPresent()
                        ? judge(request, policy, now, digest)
                        : LoginVerdict.refused(eap.problem(noTunnels.get()), "");
        List<Attribute> answer = new ArrayList<>(verdict.answer());
        answer.add(eap.end(verdict.outcome() == Outcome.ACCEPTED));
        return verdict.withAnswer(answer);
    }

    /** Decides on a user whom a certificate has proven to be the one of the request. */
    public LoginVerdict decideProven(Packet request, Policy policy, Instant now) {
        Optional<String> foreign = policy.foreignCertificate(request.text(Attribute.USER_NAME));
        if (foreign.isPresent()) {
            return LoginVerdict.refused(foreign.get(), "");
        }
        Ruling ruling = policy.ruleOn(request.text(Attribute.USER_NAME), request, now);
        return ruling.refusal()
                .map(r -> LoginVerdict.refused(r.why(), r.rule()))
                .orElseGet(() -> accepted("the certificate is right", "", ruling, List.of()));
    }

    /** As {@link #decideProven} for a user principal name, which the directory may know. */
    public CompletableFuture<LoginVerdict> askByPrincipalName(
            Packet request, Policy policy, Instant now) {
        return directoryOf(request, policy)
                .map(users -> users.logInByCertificate(request, policy, now))
                .orElseGet(
                        () ->
                                CompletableFuture.completedFuture(
                                        decideProven(request, policy, now)));
    }

    /**
     * Returns whether deciding takes long: a password is to be hashed that was not right before.
     */
    public boolean isSlow(Packet request, Device device, Policy policy) {
        return shown(request, device).orElse(null) instanceof PlainPassword plain
                && isSlow(request.text(Attribute.USER_NAME), plain.password(), policy);
    }

    /** As for a request, with a password that came by another protocol. */
    public boolean isSlow(String user, byte[] password, Policy policy) {
        return policy.slowPasswords(user).stream()
                .anyMatch(stored -> !hashes.remembers(password, stored.value()));
    }

    private Optional<? extends Shown> shown(Packet request, Device device) {
        Optional<Attribute> msChap =
                request.first(Attribute.MICROSOFT, Attribute.MS_CHAP2_RESPONSE)
                        .filter(a -> a.value().length == MsChap2.LENGTH);
        Optional<Attribute> challenge =
                request.first(Attribute.MICROSOFT, Attribute.MS_CHAP_CHALLENGE)
                        .filter(a -> a.value().length == MsChap2.CHALLENGE_LENGTH);
        if (msChap.isPresent() && challenge.isPresent()) {
            String name = request.text(Attribute.USER_NAME);
            return Optional.of(
                    new MsChap2(
                            name.substring(name.indexOf('\\') + 1),
                            challenge.get().value(),
                            msChap.get().value()));
        }
        Optional<MsChap1> version1 = MsChap1.of(request);
        if (version1.isPresent()) {
            return version1;
        }
        Optional<byte[]> code = VoucherNames.codeOf(request);
        if (code.isPresent()) {
            return Optional.of(new PlainPassword(code.get(), hashes));
        }
        Optional<Attribute> chap =
                request.first(Attribute.CHAP_PASSWORD).filter(a -> a.value().length == 17);
        if (chap.isPresent()) {
            byte[] value = chap.get().value();
            return Optional.of(
                    new ChapDigest(
                            "CHAP",
                            value[0],
                            request.first(Attribute.CHAP_CHALLENGE)
                                    .map(Attribute::value)
                                    .orElseGet(request::authenticator),
                            Arrays.copyOfRange(value, 1, 17)));
        }
        return request.first(Attribute.USER_PASSWORD)
                .map(
                        a ->
                                new PlainPassword(
                                        Proof.password(request, a.value(), device.secret()),
                                        hashes));
    }

    private LoginVerdict judge(
            Packet request, Policy policy, Instant now, Optional<? extends Shown> shown) {
        String name = request.text(Attribute.USER_NAME);
        Ruling ruling =
                shown.isPresent() && directoryOf(request, policy).isPresent()
                        ? notForDirectory(shown.get())
                        : policy.ruleOn(name, request, now);
        LoginVerdict verdict =
                ruling.refusal()
                        .map(r -> LoginVerdict.refused(r.why(), r.rule()).withAnswer(ruling.told()))
                        .or(
                                () ->
                                        policy.totpRequirement(name, request, now)
                                                .map(
                                                        row ->
                                                                TotpLogins.unsupported(
                                                                        row,
                                                                        shown.map(Shown::method)
                                                                                .orElse(
                                                                                        "this request"))))
                        .orElseGet(
                                () ->
                                        judge(
                                                ruling,
                                                shown.map(
                                                        typed ->
                                                                ignoringVoucherCase(
                                                                        name, typed, ruling)),
                                                MacLogin.candidate(request)));
        if (verdict.outcome() == Outcome.REFUSED && shown.isPresent()) {
            List<Attribute> answer = new ArrayList<>(shown.get().rejection());
            answer.addAll(verdict.answer());
            return verdict.withAnswer(answer);
        }
        return verdict;
    }

    private Shown ignoringVoucherCase(String name, Shown typed, Ruling ruling) {
        if (typed instanceof PlainPassword plain && VoucherNames.isName(name)) {
            String code = new String(plain.password(), UTF_8).strip().toLowerCase(Locale.ROOT);
            PlainPassword lower = new PlainPassword(code.getBytes(UTF_8), hashes);
            if (VoucherNames.isCode(code)
                    && ruling.passwords().stream()
                            .anyMatch(stored -> stored.form() == Form.CLEAR && lower.is(stored))) {
                return lower;
            }
        }
        return typed;
    }

    /** A directory tells whether a password is right, and never what it is. */
    private static Ruling notForDirectory(Shown password) {
        return Ruling.refused(
                "the user is not in the tables, and the directory cannot check "
                        + password.method()
                        + ": use PAP or GTC, or MS-CHAPv2 with directory.ntlm-auth set",
                "");
    }

    static LoginVerdict judge(
            Ruling ruling, Optional<? extends Shown> shown, Optional<MacLogin> mac) {
        LoginVerdict verdict = checkPassword(ruling, shown, mac.map(MacLogin::name));
        if (mac.isEmpty() || verdict.outcome() != Outcome.ACCEPTED) {
            return verdict;
        }
        boolean addressAsPassword = shown.isPresent() && shown.get().isAddress(mac.get().name());
        return mac.get()
                .refusal(ruling.open().isPresent(), addressAsPassword)
                .map(why -> LoginVerdict.refused(why, ""))
                .orElse(verdict);
    }

    private static LoginVerdict checkPassword(
            Ruling ruling, Optional<? extends Shown> shown, Optional<MacAddress> name) {
        if (ruling.open().isPresent()) {
            return accepted("no password is asked for", ruling.open().get(), ruling, List.of());
        }
        if (shown.isEmpty()) {
            return LoginVerdict.refused(
                    "the request has no password that this server can read", "");
        }
        Shown password = shown.get();
        List<KnownPassword> stored = ruling.passwords();
        if (stored.isEmpty()) {
            return LoginVerdict.refused("the user has no password here", "");
        }
        Optional<KnownPassword> checked = checked(password, stored);
        if (checked.isEmpty()) {
            return cannotJudge(password, stored.get(0));
        }
        String rule = checked.get().rule();
        for (KnownPassword one : stored) {
            if (one.rule().equals(rule)
                    && (password.is(one) || isOtherSpelling(password, one, name))) {
                return accepted("the password is right", rule, ruling, password.acceptance(one));
            }
        }
        return LoginVerdict.refused(checked.get().problem().orElse(wrong(password)), rule);
    }

    /** As in FreeRADIUS, one row counts: the first that fits, but for MS-CHAP an NT hash. */
    private static Optional<KnownPassword> checked(Shown password, List<KnownPassword> stored) {
        boolean msChap = password instanceof MsChap2 || password instanceof MsChap1;
        return stored.stream()
                .filter(one -> msChap && one.form() == Form.NT)
                .findFirst()
                .or(() -> stored.stream().filter(one -> password.canJudge(one.form())).findFirst());
    }

    /** Devices spell a MAC address in many ways. Any other password must match exactly. */
    private static boolean isOtherSpelling(
            Shown password, KnownPassword stored, Optional<MacAddress> name) {
        return name.isPresent()
                && !(password instanceof MsChap2 || password instanceof MsChap1)
                && stored.form() == Form.CLEAR
                && MacAddress.read(stored.value()).equals(name)
                && password.isAddress(name.get());
    }

    private static String wrong(Shown password) {
        return password.isGarbled() ? GARBLED : "the password is wrong";
    }

    private static LoginVerdict cannotJudge(Shown password, KnownPassword stored) {
        if (stored.form() == Form.UNSUPPORTED) {
            return LoginVerdict.refused(stored.problem().orElseThrow(), stored.rule());
        }
        String needed = password.canJudge(Form.NT) ? "clear text or an NT hash" : "clear text";
        return LoginVerdict.refused(
                password.method()
                        + " needs a password stored as "
                        + needed
                        + ", and this one is stored as "
                        + stored.form().label(),
                stored.rule());
    }

    static LoginVerdict accepted(String why, String rule, Ruling ruling, List<Attribute> ofMethod) {
        List<Attribute> answer = new ArrayList<>(ruling.told());
        for (Attribute one : ofMethod) {
            // A rule may set a stricter encryption policy.
            if (answer.stream()
                    .noneMatch(a -> a.vendor() == one.vendor() && a.type() == one.type())) {
                answer.add(one);
            }
        }
        return new LoginVerdict(
                Outcome.ACCEPTED, why, rule, answer, ruling.limit(), ruling.terms());
    }

    /** Returns the name of the method by which the request shows a password, for people. */
    public static String method(Packet request) {
        if (request.first(Attribute.EAP_MESSAGE).isPresent()) {
            return "EAP";
        }
        if (request.first(Attribute.MICROSOFT, Attribute.MS_CHAP2_RESPONSE).isPresent()) {
            return "MS-CHAPv2";
        }
        if (MsChap1.of(request).isPresent()) {
            return "MS-CHAPv1";
        }
        return request.first(Attribute.CHAP_PASSWORD).isPresent() ? "CHAP" : "PAP";
    }
}
