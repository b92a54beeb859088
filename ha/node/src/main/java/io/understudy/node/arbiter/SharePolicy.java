package io.understudy.node.arbiter;

import io.understudy.core.casting.ArbiterAnswer;
import io.understudy.core.node.NodeName;
import io.understudy.host.arbiter.CheckRecord;
import io.understudy.host.arbiter.Share;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * Grants the casting vote to the node that wins the term on the share. Two different directories,
 * or a cached listing, would grant it to both, so nothing is granted until a race has shown that
 * the nodes share one.
 */
final class SharePolicy implements ArbiterPolicy {
    private final Share share;
    private final String directory;
    private final String self;
    private final ArbiterPeer peer;
    private final CheckRecord lastRace;

    SharePolicy(Share share, String directory, NodeName self, ArbiterPeer peer, Path data) {
        this.share = share;
        this.directory = directory;
        this.self = self.toString();
        this.peer = peer;
        lastRace = CheckRecord.in(data, "share");
    }

    @Override
    public ArbiterAnswer ask(long term) throws IOException {
        requireShared();
        return share.claimTerm(Long.toString(term)).equals(self)
                ? ArbiterAnswer.GRANTED
                : ArbiterAnswer.DENIED;
    }

    @Override
    public void hold(long term) throws IOException {
        if (!share.holdTerm(Long.toString(term))) {
            throw new PhrasedIOException("heard.arbiter.share-taken", directory);
        }
    }

    @Override
    public void check() throws IOException {
        String id = UUID.randomUUID().toString();
        share.race(id);
        try {
            Optional<String> owner = peer.race(id);
            if (owner.isPresent()) {
                boolean shared = owner.get().equals(self) && share.showsBoth(id);
                lastRace.store((shared ? "shared " : "separate ") + directory);
            }
        } finally {
            share.endRace(id);
        }
        requireShared();
    }

    private void requireShared() throws PhrasedIOException {
        if (!lastRace.is("shared " + directory)) {
            throw new PhrasedIOException(
                    Phrase.of(
                            lastRace.is("separate " + directory)
                                    ? "heard.arbiter.share-separate"
                                    : "heard.arbiter.share-unverified",
                            directory));
        }
    }
}
