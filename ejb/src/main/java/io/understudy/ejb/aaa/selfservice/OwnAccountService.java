package io.understudy.ejb.aaa.selfservice;

import io.understudy.aaa.control.RadiusControl;
import io.understudy.aaa.policy.KnownPassword;
import io.understudy.aaa.policy.Policy;
import io.understudy.ejb.aaa.RadiusConfiguration;
import io.understudy.ejb.aaa.rule.AttributeRule;
import io.understudy.ejb.aaa.totp.TotpStatus;
import io.understudy.ejb.aaa.totp.UserToken;
import io.understudy.ejb.aaa.totp.UserTokenRepository;
import io.understudy.ejb.aaa.user.NetworkUser;
import io.understudy.ejb.aaa.user.RadiusUser;
import io.understudy.ejb.aaa.user.RadiusUserRepository;
import io.understudy.ejb.aaa.user.StoredUser;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Manages;
import io.understudy.ejb.management.ReadOnly;
import io.understudy.otp.OtpToken;
import io.understudy.otp.Totp;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.RowStore;
import io.understudy.part.store.SealedSecrets;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The database work of self-service. {@link SelfService} authenticates the user first. */
@Stateless
@Manages(BuiltInService.AAA)
public class OwnAccountService {
    private static final int MIN_PASSWORD_LENGTH = 12;

    /** PAP carries 128 bytes, and a recovery code may be appended. */
    private static final int MAX_PASSWORD_BYTES = 114;

    /** In a rule, this expands to an attribute of the request. */
    private static final String TEMPLATE = "%{";

    @Inject private RadiusUserRepository users;
    @Inject private UserTokenRepository tokens;
    @Inject private RadiusConfiguration configuration;

    /** Finds a user who is not blocked, is in a permitted group and has a secret password. */
    @ReadOnly
    public Optional<OwnAccount> find(String name) throws ServiceException {
        Optional<StoredUser> stored = users.find(name);
        if (stored.isEmpty()) {
            stored = users.find(Policy.withoutDomain(name));
        }
        return stored.isEmpty() ? Optional.empty() : account(stored.get());
    }

    private Optional<OwnAccount> account(StoredUser stored) throws ServiceException {
        RadiusUser user = stored.user();
        NetworkUser view = stored.view(configuration.zone());
        Optional<KnownPassword> password = password(user);
        if (password.isEmpty() || view.blocked() || view.withoutPassword() || !isPermitted(user)) {
            return Optional.empty();
        }
        TotpStatus totp = tokens.status(user);
        String credentials =
                List.of(
                                stored.passwordIds(),
                                password.get().value(),
                                totp.enabled(),
                                tokens.find(user).map(UserToken::id))
                        .toString();
        return Optional.of(
                new OwnAccount(user.name(), password.get(), totp, view.ends(), credentials));
    }

    private boolean isPermitted(RadiusUser user) throws ServiceException {
        return configuration.selfServiceGroups().stream()
                .flatMap(groups -> Stream.of(groups.split("[,，、]")))
                .map(String::strip)
                .anyMatch(
                        group ->
                                group.equals(RadiusControl.ALL_GROUPS)
                                        || user.groups().contains(group));
    }

    private Optional<KnownPassword> password(RadiusUser user) throws ServiceException {
        Optional<SealedSecrets> cipher = configuration.cipher();
        return passwordRules(user)
                .findFirst()
                .flatMap(
                        rule ->
                                SealedSecrets.plain(cipher, rule.value())
                                        .filter(value -> !value.contains(TEMPLATE))
                                        .flatMap(
                                                value ->
                                                        KnownPassword.read(
                                                                rule.attribute(), value, "")));
    }

    private static Stream<AttributeRule> passwordRules(RadiusUser user) {
        return user.checks().stream().filter(AttributeRule::holdsPassword);
    }

    /** Uses up a code. A refusal is returned, not thrown, so that the failure is committed. */
    public Optional<OtpToken.Result> verify(OwnAccount account, String code)
            throws ServiceException {
        return tokens.verify(account.name(), code);
    }

    /** Replaces all of a user's passwords, and returns the changed account. */
    public OwnAccount changePassword(OwnAccount account, String password) throws ServiceException {
        if (!isAcceptable(password)) {
            throw new ServiceException(
                    ServiceException.Kind.MALFORMED_REQUEST,
                    "selfservice-password-rules",
                    MIN_PASSWORD_LENGTH,
                    MAX_PASSWORD_BYTES);
        }
        RadiusUser user = unchanged(account);
        // Beside Auth-Type := Accept, only a password that is compared protects the account.
        String op =
                passwordRules(user)
                        .map(AttributeRule::op)
                        .filter(one -> !one.matches("[:+]="))
                        .findFirst()
                        .orElse(":=");
        AttributeRule rule =
                new AttributeRule(
                        "Cleartext-Password",
                        op,
                        RowStore.kept(configuration.cipher(), password, null));
        users.save(
                user.withChecks(
                        Stream.concat(
                                        Stream.of(rule),
                                        user.checks().stream().filter(one -> !one.holdsPassword()))
                                .toList()));
        return reload(account);
    }

    private static boolean isAcceptable(String password) {
        return password.codePoints().count() >= MIN_PASSWORD_LENGTH
                && password.getBytes(StandardCharsets.UTF_8).length <= MAX_PASSWORD_BYTES
                && password.chars().noneMatch(Character::isISOControl)
                && !password.contains(TEMPLATE)
                && !SealedSecrets.isSealed(password);
    }

    /** An account with its new token. */
    public record Enrolled(OwnAccount account, List<String> recoveryCodes) {}

    /**
     * Gives a user a token in place of any other.
     *
     * @param lastStep the time step of the code that confirmed it
     */
    public Enrolled enrol(OwnAccount account, Totp secret, long lastStep) throws ServiceException {
        List<String> recoveryCodes = tokens.save(unchanged(account), secret, lastStep);
        return new Enrolled(reload(account), recoveryCodes);
    }

    /** Under the write lock, refuses if password or token have changed since they were checked. */
    private RadiusUser unchanged(OwnAccount account) throws ServiceException {
        if (!reload(account).credentials().equals(account.credentials())) {
            throw conflict();
        }
        return users.find(account.name()).orElseThrow(OwnAccountService::conflict).user();
    }

    private OwnAccount reload(OwnAccount account) throws ServiceException {
        return find(account.name()).orElseThrow(OwnAccountService::conflict);
    }

    private static ServiceException conflict() {
        return new ServiceException(
                ServiceException.Kind.EDIT_CONFLICT, "selfservice-session-ended");
    }
}
