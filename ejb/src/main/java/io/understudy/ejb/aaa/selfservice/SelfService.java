package io.understudy.ejb.aaa.selfservice;

import io.understudy.aaa.login.PasswordCheck;
import io.understudy.aaa.packet.MacAddress;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.view.UserUsage;
import io.understudy.access.api.CodeRefusals;
import io.understudy.ejb.aaa.RadiusConfiguration;
import io.understudy.ejb.aaa.quota.UsageService;
import io.understudy.ejb.otp.TotpSecret;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.otp.OtpState;
import io.understudy.otp.OtpToken;
import io.understudy.otp.Totp;
import io.understudy.part.control.ServiceException;
import io.understudy.text.Phrase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/**
 * Authenticates and limits the requests of RADIUS users. Passwords are hashed here, outside any
 * transaction. A session of a user with a token has always begun with a code.
 */
@ApplicationScoped
public class SelfService {
    private static final int MAX_INPUT = 253;

    private final SelfServiceLimits limits = new SelfServiceLimits();
    private final SelfServiceSessions sessions = new SelfServiceSessions();
    private final PasswordCheck passwords = new PasswordCheck();

    @Inject private OwnAccountService accounts;
    @Inject private UsageService usage;
    @Inject private RadiusConfiguration configuration;
    @Inject private Clock clock;

    /**
     * A new session, which replaces all earlier ones if the password or the token has changed.
     *
     * @param session to be sent with each request
     * @param recoveryCodes those of a token that has just been enrolled
     */
    public record SelfServiceSession(String name, String session, List<String> recoveryCodes) {}

    /**
     * What a user sees.
     *
     * @param ends the expiry time, or null
     * @param usage null while the RADIUS server does not answer
     */
    public record SelfServiceAccount(
            String name, String ends, boolean totp, int recoveryCodesLeft, UserUsage usage) {}

    /** Throws unless {@code radius.self-service} is on. */
    public void requireEnabled() throws RefusedException, ServiceException {
        if (configuration.selfServiceGroups().isEmpty()) {
            throw new RefusedException(
                    ErrorCode.NOT_FOUND,
                    Phrase.of("selfservice-off"),
                    Phrase.of("selfservice-turn-on"));
        }
    }

    /**
     * Starts a session.
     *
     * @param code null if the user has sent none
     */
    public SelfServiceSession signIn(String name, String password, String code, String address)
            throws RefusedException, ServiceException {
        String typed = name.length() > MAX_INPUT ? "" : name.strip();
        return limits.run(
                () -> {
                    OwnAccount account =
                            limits.authenticate(
                                    typed,
                                    address,
                                    () ->
                                            accounts.find(typed)
                                                    .filter(found -> matches(found, password)));
                    limits.countRequest(account.name());
                    if (account.totp().enabled()) {
                        CodeRefusals.requirePresent(code);
                        CodeRefusals.requireAccepted(
                                accounts.verify(account, code)
                                        .orElseThrow(
                                                () ->
                                                        new RefusedException(
                                                                ErrorCode.REFUSED,
                                                                Phrase.of(
                                                                        "totp-unreadable",
                                                                        account.name()),
                                                                Phrase.of(
                                                                        "selfservice-ask-for-reset"))));
                    }
                    return begin(account, List.of());
                });
    }

    /** A device whose password is its MAC address has no secret that could prove an owner. */
    private boolean matches(OwnAccount account, String password) {
        Optional<MacAddress> address = MacAddress.read(password);
        return password.length() <= MAX_INPUT
                && (address.isEmpty()
                        || !address.equals(MacAddress.read(Policy.person(account.name()))))
                && passwords.matches(account.password(), password);
    }

    public SelfServiceAccount account(String session) throws RefusedException, ServiceException {
        return withAccount(
                session,
                account ->
                        new SelfServiceAccount(
                                account.name(),
                                account.ends(),
                                account.totp().enabled(),
                                account.totp().recoveryCodesLeft(),
                                usageOrNull(account)));
    }

    private UserUsage usageOrNull(OwnAccount account) {
        try {
            return usage.usage(account.name());
        } catch (ServiceException unavailable) {
            return null;
        }
    }

    public SelfServiceSession changePassword(
            String session, String password, String fresh, String address)
            throws RefusedException, ServiceException {
        return withAccount(
                session,
                account ->
                        begin(
                                accounts.changePassword(
                                        confirmed(account, password, address), fresh),
                                List.of()));
    }

    /** Generates a secret for {@link #enrol}. Nothing is stored. */
    public TotpSecret newSecret(String session, String issuer)
            throws RefusedException, ServiceException {
        return withAccount(session, account -> TotpSecret.generate(issuer, account.name()));
    }

    /** Enrols or replaces the user's token; {@code code} proves that the app has the secret. */
    public SelfServiceSession enrol(
            String session, String password, Totp secret, String code, String address)
            throws RefusedException, ServiceException {
        return withAccount(
                session,
                account -> {
                    OwnAccount owner = confirmed(account, password, address);
                    OtpToken.Verification first =
                            OtpToken.create(secret, new SecureRandom())
                                    .verify(code, OtpState.UNUSED, clock.instant());
                    CodeRefusals.requireAccepted(first.result());
                    OwnAccountService.Enrolled enrolled =
                            accounts.enrol(owner, secret, first.state().lastStep());
                    return begin(enrolled.account(), enrolled.recoveryCodes());
                });
    }

    private OwnAccount confirmed(OwnAccount account, String password, String address)
            throws RefusedException, ServiceException {
        return limits.authenticate(
                account.name(),
                address,
                () -> Optional.of(account).filter(own -> matches(own, password)));
    }

    private SelfServiceSession begin(OwnAccount account, List<String> recoveryCodes) {
        return new SelfServiceSession(
                account.name(), sessions.begin(account, clock.instant()), recoveryCodes);
    }

    private interface Action<T> {
        T apply(OwnAccount account) throws RefusedException, ServiceException;
    }

    private <T> T withAccount(String signed, Action<T> action)
            throws RefusedException, ServiceException {
        SelfServiceSessions.Session session =
                sessions.read(signed, clock.instant()).orElseThrow(SelfService::ended);
        limits.countRequest(session.name());
        return limits.run(
                () ->
                        action.apply(
                                accounts.find(session.name())
                                        .filter(account -> sessions.isCurrent(session, account))
                                        .orElseThrow(SelfService::ended)));
    }

    private static RefusedException ended() {
        return new RefusedException(
                ErrorCode.UNAUTHENTICATED,
                Phrase.of("selfservice-session-ended"),
                Phrase.of("sign-in-again"));
    }
}
