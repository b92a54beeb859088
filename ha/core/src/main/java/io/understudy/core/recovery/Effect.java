package io.understudy.core.recovery;

import io.understudy.core.lease.Epoch;
import io.understudy.core.ledger.LedgerEntry;
import io.understudy.core.time.Moment;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * What the shell is to do. Effects of one decision are begun in their order; none blocks the
 * decision thread; each question to voters or ledger and each step is answered by exactly one
 * event.
 */
public sealed interface Effect {

    /** Read the lease; answered by LeaseRead. */
    record ReadLease() implements Effect {}

    /**
     * Claim the lease or renew it; answered by LeaseAnswered.
     *
     * @param length for how long each voter is to give its vote
     */
    record HoldLease(Epoch epoch, Duration length) implements Effect {}

    /** Give the lease back or the claim up: nothing of the instance serves here. No answer. */
    record ReleaseLease() implements Effect {}

    /** Read the ledger; answered by LedgerRead or LedgerUnknown. */
    record ReadLedger() implements Effect {}

    /** Begin a tenure in the ledger; answered by LedgerClaimed or LedgerUnknown. */
    record ClaimLedger(Epoch epoch) implements Effect {}

    /** Store an entry; answered by LedgerWritten or LedgerUnknown. */
    record WriteLedger(LedgerEntry entry) implements Effect {}

    /**
     * Tell the guard until when the instance may serve here; it freezes or kills it after that.
     *
     * @param validUntil the end of the lease; empty: there is none
     */
    record Guard(Epoch epoch, Optional<Moment> validUntil) implements Effect {}

    /**
     * Let the guard renew the lease if this process stands still. No answer.
     *
     * @param right for how long a renewal lets the instance run
     * @param deadline the end of the present right
     * @param until the end of this permission
     */
    record DelegateRenewal(Duration right, Moment deadline, Moment until) implements Effect {}

    /**
     * Carry out a step; answered by StepEnded with the same ticket. {@link Step#KILL} cancels the
     * step that runs.
     */
    record Execute(long ticket, Step step, Epoch epoch) implements Effect {}

    /**
     * Let commits go on without the standby, so that services that write as they stop can end. It
     * counts only while {@link Step#SERVICES_STOP} runs, and is not answered.
     */
    record Relax(Epoch epoch) implements Effect {}

    /** Let the peers know at once that the lease has changed hands. */
    record Nudge() implements Effect {}

    /** Add a line to the event log. */
    record Tell(EventCode code, Map<String, Object> details) implements Effect {

        /** Returns the cause that the event gives, if any. */
        public Optional<Phrase> why() {
            return Optional.ofNullable(details.get("why"))
                    .map(why -> why instanceof Phrase coded ? coded : Phrase.plain(why.toString()));
        }

        /** Copies the map. */
        public Tell {
            details = Map.copyOf(details);
        }
    }

    /**
     * Answer an operator's request.
     *
     * @param refusal empty if done
     */
    record Conclude(String id, Optional<Refusal> refusal) implements Effect {}

    /** This instance is down on this node; once all are, the node may end. */
    record Stopped() implements Effect {}
}
