package io.understudy.access.account;

import io.understudy.access.api.AdminAccounts;
import io.understudy.access.api.LoginSessions;
import io.understudy.access.api.SecondFactors;
import io.understudy.access.api.SignInSettings;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.node.task.ClusterJobs;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Wires the services for accounts and authentication.
 *
 * @param accounts local accounts and API tokens
 * @param sessions login sessions
 * @param secondFactors TOTP tokens
 * @param signInSettings LDAP and OpenID Connect settings
 * @param tasks periodic housekeeping
 */
public record AccountServices(
        AdminAccounts accounts,
        LoginSessions sessions,
        SecondFactors secondFactors,
        SignInSettings signInSettings,
        List<Runnable> tasks) {

    /** Interval between calls of {@link #runTasks}. */
    public static final Duration TASK_INTERVAL = Duration.ofMinutes(1);

    /**
     * Creates the services.
     *
     * @param lock held while warning about expiring tokens
     * @param rounds PBKDF2 iterations for new passwords
     * @param key derives a 32-byte key for a purpose, the same on all nodes
     * @param warn writes a warning event from code and details
     * @param events writes an informational event
     */
    public static AccountServices of(
            NodeConfiguration node,
            AccountRegistryRepository repository,
            ClusterJobs lock,
            int rounds,
            Function<String, byte[]> key,
            Clock wall,
            LongSupplier nanos,
            BiConsumer<String, Map<String, String>> warn,
            BiConsumer<String, Map<String, String>> events) {
        SecureRandom random = new SecureRandom();
        PasswordHasher passwords =
                new PasswordHasher(key.apply("people/passwords"), rounds, random);
        AdminAccounts accounts =
                new AdminAccountService(repository, passwords, random, wall, events);
        ExternalIdentityService externalUsers =
                new ExternalIdentityService(repository, key, random, wall, warn);
        SecondFactors secondFactors =
                new SecondFactorService(repository, key.apply("people/totp"), random, wall, events);
        LastLoginRecorder latest = new LastLoginRecorder(repository);
        LoginSessions sessions =
                new LoginSessionService(
                        node,
                        repository,
                        accounts,
                        passwords,
                        secondFactors,
                        externalUsers,
                        latest,
                        key,
                        random,
                        wall,
                        nanos,
                        warn);
        return new AccountServices(
                accounts,
                sessions,
                secondFactors,
                externalUsers,
                List.of(
                        new TokenExpiryMonitor(repository, lock, wall, warn)::check,
                        externalUsers::recheckGroups,
                        latest::flush));
    }

    /** Runs the periodic tasks. Blocks on the quorum and the directory. */
    public void runTasks() {
        tasks.forEach(Runnable::run);
    }
}
