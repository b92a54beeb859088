package io.understudy.aaa.quota;

import io.understudy.aaa.login.DirectoryUsers;
import io.understudy.aaa.login.Logins;
import io.understudy.aaa.login.SlowHashes;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.LoginTerms;
import io.understudy.aaa.policy.Policy;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Optional;

/** Finds the quotas of a user outside a login. Thread-safe. */
public final class QuotaRules {

    private final Logins logins;

    public QuotaRules(Optional<DirectoryUsers> directory) {
        logins = new Logins(new SlowHashes(new SecureRandom()), () -> "", directory);
    }

    /** Returns the one name under which the sessions of a user count. */
    public String user(String name, Policy policy) {
        return logins.user(name, policy);
    }

    /** Returns whether finding the quotas of this name takes a query to the directory. */
    boolean asksDirectory(String name, Policy policy) {
        return policy.groupsHaveQuotas() && logins.directoryOf(name, policy).isPresent();
    }

    /**
     * Returns the terms that a login with the attributes of this packet would get. It may wait a
     * few seconds for the directory, and is empty if that does not answer.
     */
    public Optional<LoginTerms> termsOf(Packet packet, Policy policy, Instant now) {
        String name = packet.text(Attribute.USER_NAME);
        LoginTerms local = policy.termsOf(name, packet, now);
        if (!asksDirectory(name, policy)) {
            return Optional.of(local);
        }
        return logins.directoryOf(name, policy)
                .orElseThrow()
                .ruleOn(packet, policy, now)
                .join()
                .map(ruling -> ruling.refusal().isEmpty() ? ruling.terms() : local);
    }
}
