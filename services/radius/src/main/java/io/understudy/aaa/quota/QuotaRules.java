package io.understudy.aaa.quota;

import io.understudy.aaa.directory.DirectoryAnswer;
import io.understudy.aaa.login.DirectoryUsers;
import io.understudy.aaa.login.Logins;
import io.understudy.aaa.login.SlowHashes;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.LoginTerms;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.policy.SessionRights;
import io.understudy.aaa.policy.VoucherNames;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;

/** Finds the quotas and other rights of a user outside a login. Thread-safe. */
public final class QuotaRules {

    private final Logins logins;

    public QuotaRules(Optional<DirectoryUsers> directory) {
        logins = new Logins(new SlowHashes(new SecureRandom()), () -> "", directory);
    }

    /** Returns the one name under which the sessions of a user count. */
    public String user(String name, Policy policy) {
        return logins.user(name, policy);
    }

    /** Returns whether this name is looked up in the directory. */
    public boolean isInDirectory(String name, Policy policy) {
        return logins.directoryOf(name, policy).isPresent();
    }

    /**
     * Waits a few seconds at most; empty if the directory does not answer or is not responsible.
     */
    public Optional<DirectoryAnswer> askDirectory(Packet packet, Policy policy, Instant now) {
        return logins.directoryOf(packet.text(Attribute.USER_NAME), policy)
                .flatMap(users -> users.account(packet, now).join());
    }

    /** Returns the rights of a session, given the result of {@link #askDirectory}. */
    public SessionRights rightsOf(
            Packet packet, Optional<DirectoryAnswer> account, Policy policy, Instant now) {
        String name = packet.text(Attribute.USER_NAME);
        if (!isInDirectory(name, policy) || VoucherNames.isName(name)) {
            return policy.rightsOf(name, packet, now);
        }
        if (account.isEmpty()) {
            return SessionRights.without(SessionRights.Status.UNKNOWN);
        }
        return account.get()
                .obstacle()
                .map(
                        obstacle ->
                                switch (obstacle) {
                                    case UNKNOWN -> policy.rightsOf(name, packet, now);
                                    case DISABLED, EXPIRED, NO_GROUP ->
                                            SessionRights.without(SessionRights.Status.UNMATCHED);
                                    // Anybody can get an account locked.
                                    default -> SessionRights.without(SessionRights.Status.UNKNOWN);
                                })
                .orElseGet(() -> policy.rightsOfMember(account.get().groups(), packet, now));
    }

    /** Returns the balance of each quota, under all spellings of the name. */
    public List<Balance> balances(
            Connection connection, String name, LoginTerms terms, Policy policy, ZonedDateTime now)
            throws SQLException {
        String user = user(name, policy);
        return UsageRepository.balances(
                connection, user, other -> user(other, policy).equals(user), terms.quotas(), now);
    }
}
