package io.understudy.node.service;

import io.understudy.core.lease.Epoch;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A service that runs when it is started, until the test ends it. */
final class PretendedBody implements ServiceBody {
    List<Long> pids = List.of();
    private boolean runs;

    @Override
    public void start(Epoch asOf) {
        runs = true;
    }

    @Override
    public Optional<Phrase> ended() {
        return runs ? Optional.empty() : Optional.of(Phrase.plain("it ended"));
    }

    @Override
    public ProbeResult look(Epoch asOf, Duration limit) {
        return runs ? ProbeResult.GOOD : ProbeResult.bad(Phrase.plain("it ended"));
    }

    @Override
    public void stop(Epoch asOf, Duration limit) {
        runs = false;
    }

    @Override
    public void kill() {
        runs = false;
    }

    @Override
    public List<Long> processes() {
        return pids;
    }
}
