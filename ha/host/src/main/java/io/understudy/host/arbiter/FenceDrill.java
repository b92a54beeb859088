package io.understudy.host.arbiter;

import io.understudy.core.casting.Arbiter;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Proves that a fence agent powers off the other node, and records the result for its options. */
public final class FenceDrill {
    private final CheckRecord result;

    /** Takes the data directory of the node that runs the agent. */
    public FenceDrill(Path data) {
        result = CheckRecord.in(data, "drill");
    }

    /**
     * Powers the other host off, checks that it is silent in time, and powers it on again.
     *
     * @param peerAnswers tests the other host without the agent
     * @param whileOff runs before the power returns
     */
    public void run(FenceAgent agent, BooleanSupplier peerAnswers, Runnable whileOff)
            throws IOException {
        if (!peerAnswers.getAsBoolean()) {
            throw new PhrasedIOException("heard.arbiter.drill-no-peer");
        }
        agent.requireOn();
        if (!Files.isWritable(result.file().getParent())) {
            throw new AccessDeniedException(result.file().toString());
        }
        try {
            long began = System.nanoTime();
            agent.power(false);
            Duration took = Duration.ofNanos(System.nanoTime() - began);
            if (peerAnswers.getAsBoolean()) {
                throw fail(agent);
            }
            boolean inTime = took.compareTo(agent.fenceTime()) <= 0;
            result.store(inTime ? passed(agent) : "slow " + agent.fingerprint());
            whileOff.run();
            if (!inTime) {
                throw tooSlow(agent, took);
            }
        } finally {
            agent.power(true);
        }
    }

    /** Checks that the last drill with this agent and target has passed. */
    public void requirePassed(FenceAgent agent) throws PhrasedIOException {
        requireNotFailed(agent);
        if (!result.is(passed(agent))) {
            throw new PhrasedIOException("heard.arbiter.drill-missing", agent.name());
        }
    }

    /** Checks that this agent and target have not failed since the last passed drill. */
    public void requireNotFailed(FenceAgent agent) throws PhrasedIOException {
        if (result.is("failed " + agent.fingerprint())) {
            throw failure(agent);
        }
    }

    /** Records that the other node survived being powered off, and returns the error. */
    public PhrasedIOException fail(FenceAgent agent) throws IOException {
        result.store("failed " + agent.fingerprint());
        return failure(agent);
    }

    /** A drill counts for one fence time. Earlier releases recorded none, and had the default. */
    private static String passed(FenceAgent agent) {
        boolean usual = agent.fenceTime().equals(Arbiter.DEFAULT_FENCE_TIME);
        return "passed " + agent.fingerprint() + (usual ? "" : " " + agent.fenceTime());
    }

    private static PhrasedIOException tooSlow(FenceAgent agent, Duration took) {
        long seconds = took.toSeconds() + 1;
        return new PhrasedIOException(
                "heard.arbiter.drill-slow",
                agent.name(),
                seconds,
                agent.fenceTime().toSeconds(),
                seconds * 3 / 2);
    }

    private static PhrasedIOException failure(FenceAgent agent) {
        return new PhrasedIOException("heard.arbiter.drill-failed", agent.name());
    }
}
