package io.understudy.node.procedure;

import io.understudy.cluster.configuration.ReplicatedConfiguration;
import io.understudy.cluster.configuration.ReplicatedDocument;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.procedure.Rehearsal;
import io.understudy.core.procedure.RehearsalSchedule;
import io.understudy.core.procedure.Upgrade;
import io.understudy.node.face.MajorityWait;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Keeps the upgrade and the rehearsals in one replicated document, so that they exclude each other.
 */
public final class ProcedureRepository {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int KEPT_REHEARSALS = 60;
    private static final int MAX_BYTES = ReplicatedConfiguration.MAXIMUM_BYTES / 2;

    private final ReplicatedDocument<State> document;
    private final String generation;

    /**
     * @param upgrade the running or the last one; null if there is none
     * @param rehearsals newest first
     */
    record State(
            String generation,
            Upgrade upgrade,
            List<RehearsalSchedule> schedules,
            List<Rehearsal> rehearsals) {

        State with(Upgrade next) {
            return new State(generation, next, schedules, rehearsals);
        }

        /** Replaces the rehearsal with this ID, or adds it. */
        State with(Rehearsal next) {
            List<Rehearsal> all = new ArrayList<>(rehearsals);
            find(next.id())
                    .ifPresentOrElse(
                            old -> all.set(all.indexOf(old), next), () -> all.add(0, next));
            return new State(generation, upgrade, schedules, all);
        }

        State withSchedule(String instance, Optional<RehearsalSchedule> next) {
            return new State(
                    generation,
                    upgrade,
                    Stream.concat(
                                    schedules.stream()
                                            .filter(one -> !one.instance().equals(instance)),
                                    next.stream())
                            .sorted(Comparator.comparing(RehearsalSchedule::instance))
                            .toList(),
                    rehearsals);
        }

        Optional<Rehearsal> find(String id) {
            return rehearsals.stream().filter(one -> one.id().equals(id)).findFirst();
        }

        Optional<Rehearsal> running() {
            return rehearsals.stream().filter(Rehearsal::running).findFirst();
        }

        /** Returns why nothing else may start. */
        Optional<Phrase> busy() {
            return upgrade != null && upgrade.open()
                    ? Optional.of(Phrase.of("upgrade.open"))
                    : running().map(one -> Phrase.of("rehearsal.running", one.instance()));
        }
    }

    /**
     * @param generation changes with a restore, which must not resume the upgrade in its backup
     */
    public ProcedureRepository(ReplicatedConfiguration document, String generation) {
        this.document =
                new ReplicatedDocument<>(
                        document, State.class, new State(generation, null, List.of(), List.of()));
        this.generation = generation;
    }

    /** Returns what this node has learned, which may be outdated. */
    State read() {
        return current(document.get());
    }

    /** Applies a change to the newest state, and returns the state that a majority has then. */
    State update(UnaryOperator<State> change) throws RefusedException {
        return current(
                MajorityWait.confirmed(
                        document.change(
                                "understudy",
                                stored -> {
                                    State before = current(stored);
                                    State after = change.apply(before);
                                    return after.equals(before) ? stored : trimmed(after);
                                }),
                        TIMEOUT));
    }

    /** Replaces the upgrade unless another node has changed it. Returns whether it is replaced. */
    boolean replace(Upgrade expected, Upgrade next) throws RefusedException {
        return next.equals(
                update(state -> expected.equals(state.upgrade()) ? state.with(next) : state)
                        .upgrade());
    }

    private State current(State stored) {
        return stored.generation().equals(generation)
                ? stored
                : new State(generation, null, stored.schedules(), stored.rehearsals());
    }

    /** Drops the oldest reports beyond the limits. */
    private static State trimmed(State state) {
        List<Rehearsal> kept = new ArrayList<>(state.rehearsals());
        while (true) {
            State smaller = new State(state.generation(), state.upgrade(), state.schedules(), kept);
            int oldest = kept.size() - 1;
            while (oldest > 0 && kept.get(oldest).running()) {
                oldest--;
            }
            if (oldest <= 0
                    || (kept.size() <= KEPT_REHEARSALS
                            && PeerJson.write(smaller).length <= MAX_BYTES)) {
                return smaller;
            }
            kept.remove(oldest);
        }
    }
}
