package io.understudy.core.simulation;

import io.understudy.core.casting.CastingRecord;
import io.understudy.core.recovery.Event;
import io.understudy.core.recovery.OperatorAction;
import io.understudy.core.simulation.PairSimulation.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Faults at random moments, and right at the transitions of the casting vote. */
final class PairFaults {

    private final PairSimulation sim;
    private final List<Runnable> repairs = new ArrayList<>();
    private Optional<PairNode> lostDisk = Optional.empty();
    private int interferences;
    private boolean keptOff;

    PairFaults(PairSimulation sim) {
        this.sim = sim;
    }

    /** The fence arbiter waits longer before it acts, so its faults last longer. */
    private int scale() {
        return sim.scenario == Scenario.FENCE ? 3 : 1;
    }

    /** Plans the faults, and returns for how long they go on. */
    Duration plan() {
        World world = sim.world;
        interferences = world.random.nextInt(5);
        if (world.chance(0.3)) {
            PairNode node = either();
            node.diskMillis = 700;
            repairs.add(() -> node.diskMillis = 5);
        }
        for (int i = world.random.nextInt(4); i >= 0; i--) {
            world.after(world.between(0, 6_000L * scale()), this::inject);
        }
        return Duration.ofSeconds(12L * scale());
    }

    void maybeInterfere() {
        if (interferences > 0 && sim.world.chance(0.2)) {
            sim.world.after(
                    sim.world.between(0, 30),
                    () -> {
                        if (interferences-- > 0) {
                            inject();
                        }
                    });
        }
    }

    private PairNode either() {
        return sim.world.chance(0.5) ? sim.alpha : sim.beta;
    }

    private void inject() {
        World world = sim.world;
        PairNode node = either();
        switch (world.random.nextInt(sim.scenario == Scenario.SPLIT ? 28 : 20)) {
            case 0 -> during("kill", node, () -> node.kill(false), node::start);
            case 1, 2 -> during("power loss", node, () -> node.kill(true), node::start);
            case 3, 4 -> during("pause", node, () -> node.hung = node.running, node::resume);
            case 5 -> toggle("cable", node, on -> node.unplugged = on);
            case 6 ->
                    toggle(
                            "switch",
                            node,
                            on -> List.of(node, node.peer()).forEach(each -> each.unplugged = on));
            case 7 ->
                    toggle(
                            "arbiter",
                            node,
                            world.chance(0.5)
                                    ? on -> node.gatewayLost = on
                                    : on -> node.casting.arbiterLost = on);
            case 8 ->
                    toggle(
                            "disk",
                            node,
                            world.chance(0.5)
                                    ? on -> node.casting.diskFull = on
                                    : on -> node.casting.diskHangs = on);
            case 9 -> toggle("lost lists", node, on -> node.listsLost = on);
            case 10 -> shutDown(node);
            case 11 -> operate(node, OperatorAction.SWITCHOVER, false);
            case 12 ->
                    List.of(node, node.peer())
                            .forEach(
                                    each ->
                                            during(
                                                    "power cut",
                                                    each,
                                                    () -> each.kill(true),
                                                    each::start));
            case 13 -> loseDisk(node);
            case 14 -> toggle("packet loss", node, on -> world.loss = on ? 0.3 : 0);
            case 15 -> cut(node);
            case 16 -> toggle("firewall", node, on -> node.firewalled = on);
            case 17 -> {
                world.tell("the token of " + node.name + " is forgotten or queried");
                if (world.chance(0.5)) {
                    sim.table.forget(PairSimulation.NODES.indexOf(node.id));
                } else {
                    node.after(Duration.ZERO, () -> node.casting.member.tokenQueried());
                }
            }
            case 20, 21, 22, 23, 24, 25 -> {
                cut(node);
                cut(node.peer());
                node.after(world.between(0, 2_000), () -> order(node));
            }
            default -> {
                cut(node);
                cut(node.peer());
            }
        }
    }

    private void cut(PairNode node) {
        String peer = node.peer().name;
        during(
                "cut",
                node,
                () -> sim.world.cut(node.name, peer),
                () -> sim.world.heal(node.name, peer));
    }

    private void toggle(String fault, PairNode node, Consumer<Boolean> state) {
        during(fault, node, () -> state.accept(true), () -> state.accept(false));
    }

    private void during(String fault, PairNode node, Runnable begin, Runnable repair) {
        Duration lasts =
                sim.world.between(200, (sim.world.chance(0.4) ? 2_000L : 10_000L) * scale());
        sim.world.tell(fault + " at " + node.name + " for " + lasts);
        begin.run();
        repairs.add(repair);
        sim.world.after(
                lasts,
                () -> {
                    if (repairs.remove(repair)) {
                        repair.run();
                    }
                });
    }

    private void shutDown(PairNode node) {
        node.after(
                Duration.ZERO,
                () -> {
                    node.instances.forEach(instance -> instance.post(new Event.Stop(true)));
                    node.after(Duration.ofMillis(400), () -> node.casting.member.stop());
                    node.after(
                            Duration.ofMillis(800),
                            () -> during("shutdown", node, () -> node.kill(true), node::start));
                });
    }

    private void loseDisk(PairNode node) {
        if (lostDisk.isEmpty()) {
            lostDisk = Optional.of(node);
            during("lost disk", node, () -> node.kill(true), node::start);
            node.casting.record = CastingRecord.initial(sim.alpha.id);
            node.instances.forEach(PairInstance::loseDisk);
        }
    }

    /** Injects a fault that is never repaired, and returns the node that it takes away. */
    PairNode loseForGood() {
        keptOff = true;
        PairNode node = either();
        if (sim.scenario == Scenario.OPERATOR && node.casting.record.keeper().equals(node.id)) {
            // Without the keeper an operator is needed.
            node = node.peer();
        }
        sim.world.tell(node.name + " is lost for good");
        switch (sim.world.random.nextInt(3)) {
            case 0 -> node.kill(true);
            case 1 -> node.hung = true;
            default -> node.kill(false);
        }
        return node;
    }

    /**
     * Interrupts a survivor: briefly at any time, or for long once it has seen the silence.
     *
     * @return when the interruption ends
     */
    Duration interrupt(PairNode node) {
        World world = sim.world;
        boolean brief = sim.scenario == Scenario.FENCE || world.chance(0.6);
        Duration begin = brief ? world.between(0, 3_000) : world.between(2_500, 4_000);
        Duration end = begin.plus(brief ? world.between(0, 690) : world.between(700, 20_000));
        boolean pauses = brief || sim.scenario != Scenario.GATEWAY || world.chance(0.5);
        world.tell((pauses ? "pause" : "cable") + " at " + node.name + " " + begin + " to " + end);
        world.after(begin, pauses ? () -> node.hung = true : () -> node.unplugged = true);
        world.after(end, pauses ? node::resume : () -> node.unplugged = false);
        return end;
    }

    void fence(PairNode node) {
        node.kill(true);
        if (!keptOff) {
            sim.world.after(sim.world.between(300, 4_000), node::start);
        }
    }

    /** Nobody powers a fenced node on again. */
    void keepOff() {
        keptOff = true;
    }

    /** Only a lost disk may need an operator, who accepts the loss on the other node. */
    void acceptLostDisk() {
        lostDisk.map(PairNode::peer)
                .filter(PairNode::awake)
                .ifPresent(
                        node -> {
                            order(node);
                            if (node.instances.stream()
                                    .anyMatch(
                                            instance ->
                                                    !instance.serving
                                                            && !instance.peer().serving)) {
                                operate(node, OperatorAction.RECOVER, true);
                            }
                        });
    }

    private void order(PairNode node) {
        node.casting.step(
                () -> sim.world.tell("order at " + node.name + ": " + node.casting.member.order()));
    }

    private void operate(PairNode node, OperatorAction action, boolean acceptLoss) {
        sim.world.tell(action + " at " + node.name);
        node.instances.forEach(
                instance -> instance.post(new Event.Operator("request", action, acceptLoss)));
    }

    void end() {
        sim.world.tell("faults end");
        interferences = 0;
        repairs.forEach(Runnable::run);
        repairs.clear();
    }
}
