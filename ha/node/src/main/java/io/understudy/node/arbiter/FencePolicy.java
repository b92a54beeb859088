package io.understudy.node.arbiter;

import io.understudy.core.casting.ArbiterAnswer;
import io.understudy.core.config.node.ArbiterSettings;
import io.understudy.host.arbiter.FenceAgent;
import io.understudy.host.arbiter.FenceDrill;
import io.understudy.host.arbiter.FenceFiles;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Grants the casting vote once the other node is powered off. Powering off a wrong target that is
 * already off succeeds too, so the agent is used only after it has reported the running node as on.
 */
final class FencePolicy implements ArbiterPolicy {
    private final ArbiterSettings settings;
    private final ArbiterPeer peer;
    private final FenceDrill drill;

    /** The fingerprint of the agent that has reported the running node as on. */
    private volatile String verified = "";

    FencePolicy(ArbiterSettings settings, ArbiterPeer peer, Path data) {
        this.settings = settings;
        this.peer = peer;
        drill = new FenceDrill(data);
    }

    @Override
    public ArbiterAnswer ask(long term) throws IOException {
        FenceAgent agent = FenceFiles.agent(settings);
        requireTrusted(agent);
        agent.power(false);
        if (peer.answers()) {
            verified = "";
            throw drill.fail(agent);
        }
        return ArbiterAnswer.GRANTED;
    }

    @Override
    public void check() throws IOException {
        FenceAgent agent = FenceFiles.agent(settings);
        boolean ranBefore = peer.answers();
        boolean on = agent.isOn();
        if (ranBefore && on) {
            verified = agent.fingerprint();
        } else if (ranBefore && peer.answers()) {
            verified = "";
            throw new PhrasedIOException("heard.arbiter.fence-wrong", agent.name());
        }
        requireTrusted(agent);
    }

    private void requireTrusted(FenceAgent agent) throws PhrasedIOException {
        drill.requireNotFailed(agent);
        if (!verified.equals(agent.fingerprint())) {
            throw new PhrasedIOException("heard.arbiter.fence-unverified", agent.name());
        }
    }

    @Override
    public Optional<Phrase> warning() {
        try {
            drill.requirePassed(FenceFiles.agent(settings));
            return Optional.empty();
        } catch (PhrasedIOException e) {
            return Optional.of(Phrase.cause(e));
        }
    }
}
