package io.understudy.node.arbiter;

import io.understudy.cluster.casting.Arbitration;
import io.understudy.core.casting.AnswerStreak;
import io.understudy.core.casting.ArbiterAnswer;
import io.understudy.core.casting.GatewayFacts;
import io.understudy.core.casting.GatewayListener;
import io.understudy.core.casting.TokenStep;
import io.understudy.core.time.Moment;
import io.understudy.host.arbiter.GatewayMonitor;
import io.understudy.host.arbiter.TokenMonitor;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** An arbiter with its gateway monitor and its regular check. */
final class MonitoredArbiter implements Arbitration {
    private static final long TICK_MILLIS = 500;
    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);
    private static final Duration FIRST_RETRY = Duration.ofMillis(TICK_MILLIS);

    private final ScheduledExecutorService checks = Threads.scheduler("arbiter-check");
    private final Moment longAgo = now().minus(Duration.ofDays(1));
    private final ArbiterPolicy policy;
    private final GatewayMonitor gateway;
    private final Optional<TokenMonitor> tokens;
    private final boolean needsGateway;
    private final BooleanSupplier peerHeard;
    private volatile Runnable pinged = () -> {};
    private volatile Optional<Phrase> checkFailure = Optional.empty();
    private volatile Optional<Phrase> voteFailure = Optional.empty();
    private volatile Optional<Phrase> warning = Optional.empty();

    // Used by the check thread only.
    private Moment nextCheck = longAgo;
    private Duration retry = FIRST_RETRY;
    private boolean wasHeard;

    /**
     * Starts the checks.
     *
     * @param needsGateway false if a gateway that has never answered is to be ignored
     */
    MonitoredArbiter(
            ArbiterPolicy policy,
            GatewayMonitor gateway,
            Optional<TokenMonitor> tokens,
            boolean needsGateway,
            BooleanSupplier peerHeard) {
        this.policy = policy;
        this.gateway = gateway;
        this.tokens = tokens;
        this.needsGateway = needsGateway;
        this.peerHeard = peerHeard;
        checks.scheduleWithFixedDelay(this::checkIfDue, 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void listen(GatewayListener listener) {
        pinged = listener::pinged;
        tokens.ifPresent(monitor -> monitor.start(listener));
    }

    @Override
    public GatewayFacts gateway() {
        return new GatewayFacts(
                watchesGateway()
                        ? gateway.answers()
                        : Optional.of(new AnswerStreak(longAgo, now())),
                gateway.pingedAt(),
                tokens.flatMap(TokenMonitor::device));
    }

    @Override
    public void ping() {
        gateway.ping(pinged);
    }

    @Override
    public void send(String device, TokenStep step) {
        tokens.orElseThrow().send(device, step);
    }

    private boolean watchesGateway() {
        return needsGateway || gateway.hasAnswered();
    }

    @Override
    public ArbiterAnswer ask(long term) {
        try {
            ArbiterAnswer answer = policy.ask(term);
            voteFailure = Optional.empty();
            return answer;
        } catch (IOException e) {
            voteFailure = Optional.of(Phrase.cause(e));
            return ArbiterAnswer.UNAVAILABLE;
        }
    }

    @Override
    public void hold(long term) {
        try {
            policy.hold(term);
            voteFailure = Optional.empty();
        } catch (IOException e) {
            voteFailure = Optional.of(Phrase.cause(e));
        }
    }

    @Override
    public Optional<Phrase> problem() {
        return gateway.problem()
                .filter(lost -> watchesGateway())
                .or(() -> tokens.flatMap(TokenMonitor::problem))
                .or(() -> checkFailure)
                .or(() -> voteFailure)
                .or(() -> warning);
    }

    /** Checks each minute, when the other node appears, and with a backoff after a failure. */
    private void checkIfDue() {
        boolean heard = peerHeard.getAsBoolean();
        if (heard && !wasHeard) {
            nextCheck = longAgo;
            retry = FIRST_RETRY;
        }
        wasHeard = heard;
        boolean due = nextCheck.isBefore(now());
        if (due || warning.isPresent()) {
            warning = policy.warning();
        }
        if (!due) {
            return;
        }
        try {
            policy.check();
            checkFailure = Optional.empty();
            if (heard) {
                voteFailure = Optional.empty();
            }
            retry = FIRST_RETRY;
            nextCheck = now().plus(CHECK_INTERVAL);
        } catch (IOException | RuntimeException e) {
            checkFailure =
                    Optional.of(
                            e instanceof IOException io
                                    ? Phrase.cause(io)
                                    : Phrase.plain(e.toString()));
            nextCheck = now().plus(retry);
            retry = Collections.min(List.of(retry.multipliedBy(2), CHECK_INTERVAL));
        }
    }

    private static Moment now() {
        return new Moment(System.nanoTime());
    }

    @Override
    public void close() {
        checks.shutdownNow();
        tokens.ifPresent(TokenMonitor::close);
        gateway.close();
    }
}
