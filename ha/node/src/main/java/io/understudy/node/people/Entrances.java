package io.understudy.node.people;

import io.understudy.core.config.NodeConfiguration;
import io.understudy.node.access.WorkLock;
import io.understudy.node.face.People;
import io.understudy.node.face.SignInSettings;
import io.understudy.node.face.SignIns;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * By which people and programs come in, put together.
 *
 * @param people accounts and tokens
 * @param signIns sessions
 * @param sources what else says who people are
 * @param chores what is looked after in between
 */
public record Entrances(
        People people, SignIns signIns, SignInSettings sources, List<Runnable> chores) {

    /** How often that is. */
    public static final Duration LOOK_EVERY = Duration.ofMinutes(1);

    /**
     * @param node this member
     * @param roster keeps everybody
     * @param lock for reminders
     * @param rounds of new passwords
     * @param key returns 32 bytes for a purpose, the same on all members
     * @param warn gets a warning event: its code and its details
     * @param tell gets an event that is no warning
     */
    public static Entrances of(
            NodeConfiguration node,
            Roster roster,
            WorkLock lock,
            int rounds,
            Function<String, byte[]> key,
            Clock wall,
            LongSupplier nanos,
            BiConsumer<String, Map<String, String>> warn,
            BiConsumer<String, Map<String, String>> tell) {
        SecureRandom random = new SecureRandom();
        Passwords passwords = new Passwords(key.apply("people/passwords"), rounds, random);
        People people = new AccountDesk(roster, passwords, random, wall, tell);
        Outsiders outsiders = new Outsiders(roster, key, random, wall, nanos, warn);
        LatestSignIns latest = new LatestSignIns(roster);
        SignIns signIns =
                new SignInDesk(
                        node, roster, people, passwords, outsiders, latest, key, random, wall,
                        nanos, warn);
        return new Entrances(
                people,
                signIns,
                outsiders,
                List.of(
                        new TokenEnds(roster, lock, wall, warn)::look,
                        outsiders::look,
                        latest::tell));
    }

    /** Looks after everything, on a thread that may wait for others. */
    public void lookOn(Executor workers) {
        try {
            workers.execute(() -> chores.forEach(Runnable::run));
        } catch (RejectedExecutionException stopping) {
            return;
        }
    }
}
