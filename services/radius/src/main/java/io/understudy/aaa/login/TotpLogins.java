package io.understudy.aaa.login;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.KnownPassword;
import io.understudy.aaa.policy.RuleRequest;
import io.understudy.aaa.policy.Ruling;
import io.understudy.aaa.policy.TotpRequirement;
import io.understudy.aaa.totp.TotpRepository;
import io.understudy.aaa.totp.TotpVerifier;
import io.understudy.os.io.Digests;
import io.understudy.otp.OtpToken;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Decides the logins of users with a TOTP token. The code is appended to the password, or asked for
 * after it. A code is only looked at after the right password, so strangers cannot lock a token.
 */
public final class TotpLogins {
    /** The question for the code. */
    public static final String PROMPT = "Verification code: ";

    /** The reason of the verdict {@link LoginVerdict.Outcome#UNKNOWN}. */
    public static final String UNAVAILABLE = "the database of the one-time codes does not answer";

    static final String MISSING = "the password is right, and the one-time code is missing";
    static final String WRONG = "the one-time code is wrong";
    static final String MISMATCH = "the password or the one-time code is wrong";
    static final String USED = "the one-time code was used before";
    static final String THROTTLED = "the one-time code was not checked, after too many wrong ones";
    static final String EXPIRED = "the challenge for the one-time code is invalid or has expired";
    static final String NO_TOKEN = "the user's TOTP token is missing, or cannot be decrypted here";
    static final String NO_DATABASE =
            "one-time codes need a database: configure one, or remove the rule";
    static final String ACCEPTED = "the password and the one-time code are right";
    static final String RECOVERED = "the password is right, and a recovery code was used";

    private final Optional<TotpVerifier> verifier;
    private final SlowHashes hashes;

    /** A login that the rules do not refuse. */
    record Login(Packet request, TotpRequirement requirement, Ruling ruling, Instant now) {
        LoginVerdict unknown() {
            return new LoginVerdict(
                    LoginVerdict.Outcome.UNKNOWN, UNAVAILABLE, requirement.rule(), List.of());
        }

        LoginVerdict refused(String why) {
            return LoginVerdict.refused(why, requirement.rule());
        }
    }

    TotpLogins(Optional<TotpVerifier> verifier, SlowHashes hashes) {
        this.verifier = verifier;
        this.hashes = hashes;
    }

    /** Returns the refusal of a method that has no place for a code. */
    static LoginVerdict unsupported(TotpRequirement requirement, String method) {
        return LoginVerdict.refused(
                "the user needs a one-time code, which " + method + " cannot carry",
                requirement.rule());
    }

    /** Decides a RADIUS request with a User-Password, also one from inside a tunnel. */
    CompletableFuture<LoginVerdict> decideRadius(Login login, byte[] password, Device device) {
        Packet request = login.request();
        String digest = HexFormat.of().formatHex(requestDigest(request));
        TotpChallenge challenge =
                new TotpChallenge(device, login.requirement().user(), login.ruling());
        Optional<byte[]> state = TotpChallenge.stateOf(request);
        if (state.isPresent()) {
            return challenge.isValid(state.get(), login.now())
                    ? verify(login, new String(password, StandardCharsets.UTF_8), digest)
                    : CompletableFuture.completedFuture(login.refused(EXPIRED));
        }
        return decide(login, password, digest)
                .thenApply(
                        verdict -> {
                            if (verdict.outcome() != LoginVerdict.Outcome.CHALLENGED) {
                                return verdict;
                            }
                            return RuleRequest.isWithinEap(request)
                                    ? login.refused(MISSING)
                                    : verdict.withAnswer(challenge.attributes(login.now()));
                        });
    }

    /** Decides a CHAP or MS-CHAP response to the password with the code appended. */
    CompletableFuture<LoginVerdict> decideResponse(
            Login login, Shown response, KnownPassword password) {
        if (verifier.isEmpty() || response.is(password)) {
            return CompletableFuture.completedFuture(
                    login.refused(verifier.isEmpty() ? NO_DATABASE : MISSING)
                            .withAnswer(response.rejection()));
        }
        Function<String, KnownPassword> withCode =
                code ->
                        new KnownPassword(
                                password.form(), password.value() + code, password.rule());
        Function<TotpRepository.Match, LoginVerdict> judge =
                match ->
                        match.code()
                                .map(
                                        code ->
                                                verdict(
                                                        login,
                                                        match.result(),
                                                        response.acceptance(withCode.apply(code))))
                                .orElseGet(
                                        () ->
                                                login.refused(
                                                        match.result() == OtpToken.Result.THROTTLED
                                                                ? THROTTLED
                                                                : MISMATCH));
        String digest = HexFormat.of().formatHex(requestDigest(login.request()));
        return verifier.get()
                .verifyResponse(
                        new TotpRepository.Attempt(
                                login.requirement().user(), "", digest, login.now()),
                        code -> response.is(withCode.apply(code)),
                        match -> match.map(judge).orElseGet(() -> login.refused(NO_TOKEN)))
                .thenApply(verdict -> verdict.orElseGet(login::unknown))
                .thenApply(
                        verdict ->
                                isAccepted(verdict)
                                        ? verdict
                                        : verdict.withAnswer(response.rejection()));
    }

    /** The attributes count too, because those of an EAP login are not all in the bytes. */
    private static byte[] requestDigest(Packet request) {
        MessageDigest digest = Digests.sha256();
        digest.update(request.bytes());
        request.attributes().forEach(attribute -> digest.update(attribute.value()));
        return digest.digest();
    }

    /** Decides a password and a code that were asked for separately on one connection. */
    CompletableFuture<LoginVerdict> decideBoth(Login login, byte[] password, String code) {
        LoginVerdict verdict = checkPassword(login, password);
        return isAccepted(verdict)
                ? verify(login, code, "")
                : CompletableFuture.completedFuture(verdict);
    }

    /** Decides a password that may end with a code. The right password alone is challenged. */
    CompletableFuture<LoginVerdict> decide(Login login, byte[] typed, String digest) {
        LoginVerdict whole = checkPassword(login, typed);
        int end = typed.length - OtpToken.appendedLength(typed);
        boolean mayHaveCode =
                end < typed.length && (!isAccepted(whole) || login.ruling().open().isPresent());
        if (mayHaveCode && isAccepted(checkPassword(login, Arrays.copyOf(typed, end)))) {
            return verify(
                    login,
                    new String(typed, end, typed.length - end, StandardCharsets.UTF_8),
                    digest);
        }
        return CompletableFuture.completedFuture(
                isAccepted(whole)
                        ? new LoginVerdict(
                                LoginVerdict.Outcome.CHALLENGED,
                                MISSING,
                                login.requirement().rule(),
                                List.of())
                        : whole);
    }

    private LoginVerdict checkPassword(Login login, byte[] password) {
        return Logins.judge(
                login.ruling(),
                Optional.of(new PlainPassword(password, hashes)),
                MacLogin.candidate(login.request()));
    }

    private static boolean isAccepted(LoginVerdict verdict) {
        return verdict.outcome() == LoginVerdict.Outcome.ACCEPTED;
    }

    private CompletableFuture<LoginVerdict> verify(Login login, String code, String digest) {
        if (verifier.isEmpty()) {
            return CompletableFuture.completedFuture(login.refused(NO_DATABASE));
        }

        return verifier.get()
                .verify(
                        new TotpRepository.Attempt(
                                login.requirement().user(), code, digest, login.now()),
                        result ->
                                result.map(found -> verdict(login, found, List.of()))
                                        .orElseGet(() -> login.refused(NO_TOKEN)))
                .thenApply(verdict -> verdict.orElseGet(login::unknown));
    }

    private static LoginVerdict verdict(
            Login login, OtpToken.Result result, List<Attribute> proof) {
        return switch (result) {
            case ACCEPTED, RECOVERED ->
                    Logins.accepted(
                            result == OtpToken.Result.ACCEPTED ? ACCEPTED : RECOVERED,
                            login.requirement().rule(),
                            login.ruling(),
                            proof);
            case WRONG -> login.refused(WRONG);
            case USED -> login.refused(USED);
            case THROTTLED -> login.refused(THROTTLED);
        };
    }
}
