package io.understudy.core.simulation;

import io.understudy.core.casting.AnswerStreak;
import io.understudy.core.casting.Arbiter;
import io.understudy.core.casting.GatewayFacts;
import io.understudy.core.casting.TokenReply;
import io.understudy.core.casting.TokenRequest;
import io.understudy.core.casting.TokenStep;
import io.understudy.core.time.Moment;
import java.time.Duration;
import java.util.Optional;

/** A simulated node's way to the gateway: its probes, and the frames of the token vote. */
final class PairGateway {

    private static final String DEVICE = "gateway";

    private final PairNode node;
    private Optional<AnswerStreak> answers = Optional.empty();
    private Optional<Moment> pingedAt = Optional.empty();
    private long lastArrival;

    PairGateway(PairNode node) {
        this.node = node;
    }

    void start() {
        answers = Optional.empty();
        pingedAt = Optional.empty();
        node.after(
                node.world.between(0, 200), () -> node.every(Duration.ofMillis(200), this::probe));
    }

    private boolean isConnected() {
        return !node.unplugged && !node.gatewayLost;
    }

    /** Returns whether the ping was answered. */
    boolean probe() {
        Moment now = node.now();
        if (isConnected()) {
            answers = Optional.of(answers.orElse(new AnswerStreak(now, now)).answered(now));
            pingedAt = node.firewalled ? pingedAt : Optional.of(now);
        }
        return isConnected() && !node.firewalled;
    }

    GatewayFacts facts() {
        boolean tokens = node.sim.scenario.arbiter() == Arbiter.GATEWAY;
        return new GatewayFacts(
                answers.filter(streak -> streak.lastsUntil(node.now())),
                pingedAt,
                answers.filter(any -> tokens).map(any -> DEVICE));
    }

    /** Frames arrive in order, also if their sender has died meanwhile. */
    void send(TokenStep step) {
        if (step.kind() == TokenStep.Kind.ASK_PEER) {
            TokenRequest request =
                    new TokenRequest(node.casting.member.record().term(), DEVICE, step.number());
            PairCasting peer = node.peer().casting;
            node.call(
                    PairNode::reaches,
                    () -> {
                        peer.step(() -> peer.member.received(request));
                        return null;
                    },
                    none -> {});
        } else if (passes()) {
            lastArrival =
                    Math.max(lastArrival, node.world.now() + node.world.between(0, 2).toNanos());
            node.world.at(lastArrival, () -> arrive(step));
        }
    }

    private boolean passes() {
        return isConnected() && !node.casting.arbiterLost && !node.world.chance(node.world.loss);
    }

    private void arrive(TokenStep step) {
        node.sim
                .table
                .take(PairSimulation.NODES.indexOf(node.id), step.kind())
                .ifPresent(
                        index ->
                                (index == 0 ? node.sim.alpha : node.sim.beta)
                                        .gateway.receive(new TokenReply(step.number(), true)));
    }

    private void receive(TokenReply reply) {
        if (passes()) {
            node.after(
                    node.world.between(0, 2),
                    () -> node.casting.step(() -> node.casting.member.received(reply)));
        }
    }
}
