package io.understudy.node.service;

import io.understudy.core.lease.Epoch;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Nothing of ours: somebody else runs it, only its probe is asked. */
final class WatchedBody implements ServiceBody {

    @Override
    public void start(Epoch asOf) {}

    @Override
    public Optional<Phrase> ended() {
        return Optional.empty();
    }

    @Override
    public boolean tellEnd(Runnable told) {
        return true;
    }

    @Override
    public void stop(Epoch asOf, Duration limit) {}

    @Override
    public void kill() {}

    @Override
    public List<Long> processes() {
        return List.of();
    }
}
