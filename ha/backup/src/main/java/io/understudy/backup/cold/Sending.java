package io.understudy.backup.cold;

import io.understudy.backup.run.RunPart;
import io.understudy.backup.set.SetBlocks;
import io.understudy.backup.set.SetFolder;
import io.understudy.backup.set.SetId;
import io.understudy.backup.transfer.Transfer;
import io.understudy.backup.transfer.TransferException;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.CopyRunView;
import io.understudy.node.access.NodeAccess;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;

/** Sends sets to the standby, and follows what becomes of them there. */
final class Sending implements AutoCloseable {

    private static final Duration CALL = Duration.ofSeconds(5);
    private static final Duration ASK_EVERY = Duration.ofMillis(250);

    /** When what is loaded is checked and put in its place, which mostly takes a moment. */
    private static final Duration ASK_AT_THE_END = Duration.ofMillis(50);

    /** An older node of the pair may not restore at all: it would be asked for ever. */
    private static final Duration UNKNOWN_FOR = Duration.ofMinutes(5);

    private final NodeAccess node;
    private final Places places;
    private final Set<Transfer> underWay = ConcurrentHashMap.newKeySet();

    Sending(NodeAccess node, Places places) {
        this.node = node;
        this.places = places;
    }

    /** Sends a part's set to the standby, then waits until it is restored there. */
    void send(RunPart part, Cold cold) throws Exception {
        SetId set = new SetId(part.set().orElseThrow());
        SetFolder folder = places.backups(cold.plan());
        try (Transfer transfer = begin(part, cold, folder, set);
                SetBlocks blocks =
                        folder.blocks(cold.instance(), cold.name(), set, transfer.alreadyThere())) {
            underWay.add(transfer);
            try {
                part.enter(RunPart.Step.SENDING, null, transfer::sentBytes);
                transfer.send(blocks, part::stopping);
            } finally {
                underWay.remove(transfer);
            }
        }
        awaitRestore(part, cold, set);
    }

    private Transfer begin(RunPart part, Cold cold, SetFolder folder, SetId set)
            throws IOException {
        return Transfer.begin(
                node.client(),
                standby(cold),
                set,
                folder.origin(cold.instance(), cold.name(), set),
                part.expectedBytes(),
                cold.plan().bandwidth(),
                node.nanos());
    }

    private NodeName standby(Cold cold) {
        return cold.standbyOf(node.node().name())
                .orElseThrow(() -> new IllegalStateException(cold + " has no standby"));
    }

    private void awaitRestore(RunPart part, Cold cold, SetId set) throws Exception {
        long unknownSince = node.nanos().getAsLong();
        while (!part.stopping()) {
            CopyRunView.Part there = ask(cold, set);
            if (there == null) {
                if (node.nanos().getAsLong() - unknownSince > UNKNOWN_FOR.toNanos()) {
                    throw new BackupRefusedException(
                            Phrase.of("heard.copy-not-restored", set, standby(cold)),
                            Phrase.of("heard.do-events"));
                }
            } else {
                unknownSince = node.nanos().getAsLong();
                part.follow(there);
                switch (RunPart.State.valueOf(there.state())) {
                    case RUNNING -> {}
                    case DONE -> {
                        return;
                    }
                    case FAILED, STOPPED ->
                            throw new BackupRefusedException(there.problem(), there.next());
                }
            }
            RunPart.Step step = part.step();
            boolean soon = step == RunPart.Step.CHECKING || step == RunPart.Step.SWAPPING;
            synchronized (this) {
                wait((soon ? ASK_AT_THE_END : ASK_EVERY).toMillis());
            }
        }
        throw new InterruptedIOException("stopped before set " + set + " was restored");
    }

    private CopyRunView.Part ask(Cold cold, SetId set) throws IOException, InterruptedException {
        ReceivedSets.Question question =
                new ReceivedSets.Question(cold.instance(), cold.name(), set);
        try {
            return node.client()
                    .call(standby(cold), ReceivedSets.ARRIVAL, question, CALL)
                    .toCompletableFuture()
                    .get();
        } catch (ExecutionException e) {
            throw new TransferException(
                    TransferException.Kind.UNREACHABLE,
                    Phrase.cause(e),
                    Phrase.of("heard.do-node-up"),
                    e);
        }
    }

    /** Returns whether it is worth to go on by itself after such a failure. */
    boolean passes(Exception e) {
        return e instanceof TransferException transfer
                && (transfer.kind() == TransferException.Kind.UNREACHABLE
                        || transfer.kind() == TransferException.Kind.CUT);
    }

    @Override
    public void close() {
        underWay.forEach(Transfer::close);
    }
}
