package io.understudy.node.recovery;

import io.understudy.core.recovery.Effect;
import io.understudy.core.recovery.EventCode;
import io.understudy.core.recovery.Refusal;
import io.understudy.core.view.OperationView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.report.PeerProblem;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** What operators asked of this node lately, and what came of it. Bounded; any thread. */
public final class Operations {

    private static final int KEPT = 200;

    private final LongSupplier nanos;

    private final Map<String, Entry> entries = new LinkedHashMap<>();

    private static final class Entry {
        final String kind;
        final String instance;
        final String by;
        final long began;
        String state = "RUNNING";
        String code;
        Phrase message;
        Phrase next;
        Phrase problem;
        Phrase progress;
        final CompletableFuture<Optional<Refusal>> outcome = new CompletableFuture<>();
        final List<OperationView.Phase> phases = new ArrayList<>();

        Entry(String kind, String instance, String by, long began) {
            this.kind = kind;
            this.instance = instance;
            this.by = by;
            this.began = began;
        }

        Phrase act() {
            return Phrase.of("act." + kind);
        }
    }

    public Operations(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Notes a new request and returns its id. */
    public synchronized String begin(String kind, String instance, String by) {
        String id = UUID.randomUUID().toString();
        Entry entry = new Entry(kind, instance, by, nanos.getAsLong());
        entry.message = Phrase.of("operation-running", entry.act(), instance);
        entries.put(id, entry);
        while (entries.size() > KEPT) {
            // A move with a last copy may outlast many later requests.
            entries.remove(
                    entries.entrySet().stream()
                            .filter(old -> old.getValue().progress == null)
                            .map(Map.Entry::getKey)
                            .findFirst()
                            .orElseThrow());
        }
        return id;
    }

    /** Notes a step on the way, for every request about the instance that runs. */
    synchronized void told(String instance, Effect.Tell tell) {
        Optional<Phrase> why = PeerProblem.why(tell);
        for (Entry entry : entries.values()) {
            if (entry.state.equals("RUNNING") && entry.instance.equals(instance)) {
                entry.phases.add(new OperationView.Phase(tell.code().name(), since(entry)));
                if (tell.code() == EventCode.MOVE_WAITING) {
                    entry.progress = tell.why().orElse(null);
                } else if (tell.details().containsKey("to")) {
                    // The move has gone on, or has been given up.
                    entry.progress = null;
                }
                if (why.isPresent()) {
                    entry.problem =
                            Phrase.of("on-node-said", tell.details().get("node"), why.get());
                }
            }
        }
    }

    /**
     * Notes how far the last copy of an instance is.
     *
     * @param progress null when it has ended
     */
    synchronized void progress(String instance, Phrase progress) {
        for (Entry entry : entries.values()) {
            if (entry.state.equals("RUNNING") && entry.instance.equals(instance)) {
                entry.progress = progress;
            }
        }
    }

    /** Returns what completes with a known request's refusal, or empty when it is done. */
    synchronized CompletableFuture<Optional<Refusal>> outcome(String id) {
        return entries.get(id).outcome;
    }

    private long since(Entry entry) {
        return (nanos.getAsLong() - entry.began) / 1_000_000;
    }

    /**
     * Notes what came of a request.
     *
     * @param elsewhere says of an instance what has failed on its other node, if something has
     */
    synchronized void conclude(
            Effect.Conclude conclude, Function<String, Optional<Phrase>> elsewhere) {
        Entry entry = entries.get(conclude.id());
        if (entry == null || !entry.state.equals("RUNNING")) {
            return;
        }
        Optional<Refusal> refusal = conclude.refusal();
        if (refusal.isEmpty()) {
            entry.state = "DONE";
            entry.message = Phrase.of("operation-done", entry.act(), entry.instance);
        } else {
            boolean late =
                    refusal.get() == Refusal.DID_NOT_SUCCEED
                            || refusal.get() == Refusal.TIMED_OUT
                            || refusal.get() == Refusal.SERVICE_KILLED
                            || refusal.get() == Refusal.STANDBY_BEHIND
                            || refusal.get() == Refusal.LAST_COPY_FAILED;
            ErrorCode code = codeOf(refusal.get());
            entry.state = late ? "FAILED" : "REFUSED";
            entry.code = code.name();
            Phrase said =
                    Phrase.of(
                            "operation-refused",
                            entry.act(),
                            entry.instance,
                            Phrase.of("refusal." + refusal.get()));
            if (refusal.get() == Refusal.BUSY) {
                said = Phrase.of("pair", said, whoIsFirst(entry));
            } else if (late) {
                Optional<Phrase> problem =
                        Optional.ofNullable(entry.problem)
                                .or(() -> elsewhere.apply(entry.instance));
                said = problem.isPresent() ? Phrase.of("pair", said, problem.get()) : said;
            }
            entry.message = said;
            entry.next =
                    switch (refusal.get()) {
                        case LAST_COPY_FAILED -> Phrase.of("last-copy-next", entry.instance);
                        case NO_LAST_COPY -> Phrase.of("no-last-copy-next", entry.instance);
                        case STANDBY_BEHIND -> Phrase.of("standby-behind-next");
                        case SERVICE_KILLED -> Phrase.of("service.killed.next");
                        default -> code.next();
                    };
        }
        entry.progress = null;
        entry.outcome.complete(refusal);
        entry.phases.add(new OperationView.Phase(entry.state, since(entry)));
    }

    /** The second of two operators is told who the first is. */
    private Phrase whoIsFirst(Entry second) {
        return entries.values().stream()
                .filter(e -> e != second && e.instance.equals(second.instance))
                .filter(e -> e.state.equals("RUNNING"))
                .findFirst()
                .map(e -> Phrase.of("first-asked", e.act(), e.by, since(e) / 1000))
                .orElse(Phrase.of("first-by-itself"));
    }

    /** Which error of REST a refusal of the core is. */
    static ErrorCode codeOf(Refusal refusal) {
        return switch (refusal) {
            case ALREADY_THERE, NOTHING_TO_RECOVER -> ErrorCode.ALREADY_THERE;
            case BUSY -> ErrorCode.OPERATION_UNDER_WAY;
            case HELD -> ErrorCode.HELD;
            case PEER_NOT_HEARD, PEER_NOT_ABLE, STANDBY_BEHIND, SERVICE_KILLED ->
                    ErrorCode.PEER_NOT_READY;
            case PEER_NOT_IN_SYNC, NOT_IN_SYNC, PINNED, LAST_COPY_FAILED, NO_LAST_COPY ->
                    ErrorCode.NOT_IN_SYNC;
            case HOLDER_LIVES, DID_NOT_SUCCEED, STAND_ALONE, NOBODY_SERVES, NO_COPY ->
                    ErrorCode.WRONG_STATE;
            case NO_MAJORITY -> ErrorCode.NO_MAJORITY;
            case STOPPING -> ErrorCode.NOT_READY;
            case TIMED_OUT -> ErrorCode.OUTCOME_UNKNOWN;
        };
    }

    /** Returns how a request gets on, also in the language of whoever asks. */
    public synchronized Optional<OperationView> view(String id, Locale locale) {
        Entry e = entries.get(id);
        return e == null
                ? Optional.empty()
                : Optional.of(
                        OperationView.of(
                                id,
                                e.kind,
                                e.instance,
                                e.state,
                                e.code,
                                e.phases,
                                e.progress == null
                                        ? e.message
                                        : Phrase.of("pair", e.message, e.progress),
                                e.next,
                                locale));
    }
}
