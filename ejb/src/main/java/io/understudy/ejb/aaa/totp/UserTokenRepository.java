package io.understudy.ejb.aaa.totp;

import io.understudy.aaa.policy.TotpRequirement;
import io.understudy.aaa.totp.TotpRepository;
import io.understudy.ejb.aaa.RadiusConfiguration;
import io.understudy.ejb.aaa.rule.AttributeRule;
import io.understudy.ejb.aaa.user.RadiusUser;
import io.understudy.ejb.aaa.user.RadiusUserRepository;
import io.understudy.ejb.management.BuiltInService;
import io.understudy.ejb.management.Jdbc;
import io.understudy.ejb.management.ServiceDatabase;
import io.understudy.otp.OtpToken;
import io.understudy.otp.Totp;
import io.understudy.part.control.ServiceException;
import io.understudy.part.sheet.RowStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Stores a token together with the check row that demands its codes. */
@ApplicationScoped
public class UserTokenRepository {
    private final SecureRandom random = new SecureRandom();

    @Inject
    @ServiceDatabase(BuiltInService.AAA)
    private EntityManager entityManager;

    @Inject private RadiusUserRepository users;
    @Inject private RadiusConfiguration configuration;
    @Inject private Clock clock;

    private static boolean isRequirement(AttributeRule rule) {
        return rule.attribute().strip().equalsIgnoreCase(TotpRequirement.ATTRIBUTE);
    }

    /** Returns the token that a user's logins are checked with. */
    public Optional<UserToken> find(RadiusUser user) {
        return isRequired(user)
                ? entityManager
                        .createQuery(
                                "SELECT t FROM UserToken t WHERE t.username = :name",
                                UserToken.class)
                        .setParameter("name", user.name())
                        .getResultList()
                        .stream()
                        .findFirst()
                : Optional.empty();
    }

    private static boolean isRequired(RadiusUser user) {
        return user.checks().stream().anyMatch(UserTokenRepository::isRequirement);
    }

    public TotpStatus status(RadiusUser user) {
        return find(user)
                .map(
                        token ->
                                new TotpStatus(
                                        user.name(),
                                        true,
                                        token.enrolled().toString(),
                                        token.state().recoveryCodesLeft(),
                                        token.state().delay(clock.instant()).toSeconds()))
                .orElseGet(() -> new TotpStatus(user.name(), isRequired(user), null, 0, 0));
    }

    /**
     * Gives a user a token in place of any other, and returns its recovery codes.
     *
     * @param lastStep the time step up to which its codes are used up
     */
    public List<String> save(RadiusUser user, Totp secret, long lastStep) throws ServiceException {
        OtpToken token = OtpToken.create(secret, random);
        deleteSecret(user.name());
        entityManager.persist(
                new UserToken(
                        user.name(),
                        RowStore.kept(configuration.cipher(), token.encode(), null),
                        clock.instant().truncatedTo(ChronoUnit.SECONDS),
                        lastStep));
        saveRequirement(user, Stream.of(AttributeRule.set(TotpRequirement.ATTRIBUTE, "Yes")));
        return token.recoveryCodes();
    }

    /** Lets a user log in without a code again. */
    void delete(RadiusUser user) {
        deleteSecret(user.name());
        saveRequirement(user, Stream.empty());
    }

    /** Deletes the token, but not the check row. */
    public void deleteSecret(String name) {
        entityManager
                .createQuery("DELETE FROM UserToken t WHERE t.username = :name")
                .setParameter("name", name)
                .executeUpdate();
    }

    private void saveRequirement(RadiusUser user, Stream<AttributeRule> requirement) {
        users.save(
                user.withChecks(
                        Stream.concat(
                                        user.checks().stream().filter(rule -> !isRequirement(rule)),
                                        requirement)
                                .toList()));
    }

    /** Verifies a code as a login does. Empty if the user has no readable token. */
    public Optional<OtpToken.Result> verify(String name, String code) throws ServiceException {
        TotpRepository tokens = new TotpRepository(configuration.cipher());
        return Jdbc.run(
                entityManager,
                connection ->
                        tokens.verify(
                                connection,
                                new TotpRepository.Attempt(name, code, "", clock.instant())));
    }
}
