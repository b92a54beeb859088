package io.understudy.node.hook;

import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.service.Hook;
import io.understudy.core.config.service.Hook.Moment;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.host.child.Children;
import io.understudy.host.process.ChildKind;
import io.understudy.host.process.Launch;
import io.understudy.os.process.CommandResult;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;

/**
 * Runs an instance's hooks: each with a limit at which it is killed with all that it started. What
 * fails is told; only a required one keeps the instance from here. Safe for use by several threads.
 *
 * @param data the data directory, in which they run
 * @param workers run those that nobody waits for
 */
public record HookRunner(
        NodeName self, Path data, Children children, Executor workers, Listener listener) {

    private static final System.Logger LOG = System.getLogger(HookRunner.class.getName());
    private static final int MOST_OUTPUT = 4_000;

    /** Hears of hooks that failed. */
    public interface Listener {
        /**
         * @param hook its moment, as a group file has it
         * @param why one clause
         */
        void failed(InstanceConfiguration instance, String hook, Phrase why);
    }

    /**
     * Runs a hook and waits for it, up to its limit; nothing happens where there is none.
     *
     * @throws IOException if it failed and is required
     * @throws InterruptedException if the thread is interrupted
     */
    public void run(InstanceConfiguration instance, Moment moment, Epoch epoch)
            throws IOException, InterruptedException {
        Optional<Hook> hook = of(instance, moment);
        if (hook.isEmpty()) {
            return;
        }
        Optional<Phrase> why = failure(instance, hook.get(), epoch);
        if (why.isPresent()) {
            listener.failed(instance, word(moment), why.get());
            if (hook.get().required()) {
                throw new PhrasedIOException(
                        "host.required-hook-failed", word(moment), instance.name(), why.get());
            }
        }
    }

    /**
     * Has a hook run by a worker; waits for nothing. After the stop of an instance all others are
     * ended that still run, with what they left in the background.
     */
    public void begin(InstanceConfiguration instance, Moment moment, Epoch epoch) {
        if (moment == Moment.AFTER_STOP) {
            children.endKept(instance.name());
        }
        if (of(instance, moment).isEmpty()) {
            return;
        }
        try {
            workers.execute(() -> runAlone(instance, moment, epoch));
        } catch (RejectedExecutionException stopping) {
            listener.failed(instance, word(moment), Phrase.of("host.stopping-or-overloaded"));
        }
    }

    private void runAlone(InstanceConfiguration instance, Moment moment, Epoch epoch) {
        try {
            run(instance, moment, epoch);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Optional<Phrase> failure(InstanceConfiguration instance, Hook hook, Epoch epoch)
            throws InterruptedException {
        long began = System.nanoTime();
        try {
            CommandResult result = run(instance, hook, epoch);
            LOG.log(
                    System.Logger.Level.INFO,
                    "hook {0} of {1}: status {2} after {3} ms {4}",
                    word(hook.moment()),
                    instance.name(),
                    result.status(),
                    (System.nanoTime() - began) / 1_000_000,
                    cut(result.output()));
            return failure(result, hook.limit());
        } catch (IOException e) {
            return Optional.of(Phrase.cause(e));
        }
    }

    private static Optional<Phrase> failure(CommandResult result, Duration limit) {
        if (result.timedOut()) {
            return Optional.of(Phrase.of("host.hook-late", limit.toMillis()));
        }
        return result.succeeded()
                ? Optional.empty()
                : Optional.of(Phrase.of("host.hook-status", result.status(), result.lastLine()));
    }

    /**
     * Runs a command with the environment of a hook, and leaves nothing of it running.
     *
     * @param name the value of {@code UNDERSTUDY_HOOK}
     * @return why it failed; empty if it succeeded
     */
    public Optional<Phrase> runCommand(
            InstanceConfiguration instance,
            String name,
            List<String> command,
            ChildKind kind,
            Duration limit,
            Epoch epoch)
            throws InterruptedException {
        Launch launch = launch(instance, name, command, epoch);
        try {
            return failure(
                    children.run(instance.name(), "hook." + name, kind, launch, limit), limit);
        } catch (IOException e) {
            return Optional.of(Phrase.cause(e));
        }
    }

    /** A process that a hook leaves in the background is part of the instance, and ends with it. */
    private CommandResult run(InstanceConfiguration instance, Hook hook, Epoch epoch)
            throws IOException, InterruptedException {
        Launch launch = launch(instance, word(hook.moment()), hook.run(), epoch);
        String key = "hook." + word(hook.moment());
        return hook.moment() == Moment.AFTER_STOP
                ? children.run(instance.name(), key, ChildKind.BOUND, launch, hook.limit())
                : children.runAndKeep(instance.name(), key, launch, hook.limit());
    }

    private Launch launch(
            InstanceConfiguration instance, String name, List<String> command, Epoch epoch) {
        Map<String, String> environment = new TreeMap<>();
        environment.put("UNDERSTUDY_HOOK", name);
        environment.put("UNDERSTUDY_INSTANCE", instance.name().value());
        environment.put("UNDERSTUDY_NODE", self.value());
        environment.put("UNDERSTUDY_EPOCH", epoch.toString());
        environment.put(
                "UNDERSTUDY_ADDRESSES",
                instance.virtualAddresses().stream()
                        .map(ConfiguredAddress::address)
                        .map(String::valueOf)
                        .collect(Collectors.joining(" ")));
        return new Launch(
                "hook " + name + " of " + instance.name(),
                command,
                environment,
                true,
                data,
                data.resolve("hooks.log"),
                Optional.empty());
    }

    private static Optional<Hook> of(InstanceConfiguration instance, Moment moment) {
        return instance.hooks().stream().filter(h -> h.moment() == moment).findFirst();
    }

    private static String word(Moment moment) {
        return moment.name().toLowerCase(java.util.Locale.ROOT).replace('_', '-');
    }

    private static String cut(String output) {
        String text = output.strip();
        return text.length() <= MOST_OUTPUT ? text : text.substring(0, MOST_OUTPUT) + " ...";
    }
}
