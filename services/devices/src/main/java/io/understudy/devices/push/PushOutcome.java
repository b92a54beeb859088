package io.understudy.devices.push;

import io.understudy.devices.intent.FactDifference;
import java.util.List;
import java.util.Optional;

/**
 * The end of a push or of its undoing.
 *
 * @param end in one word
 * @param changed what was different before
 * @param sent what was sent, line by line, without secrets: for the history
 * @param wayBack for {@link DevicePushes#undo}, empty if there is nothing to undo. It may hold
 *     secrets that the device had before: keep it sealed, and show it to nobody.
 * @param trouble what went wrong; empty for {@link End#DONE} and {@link End#NOTHING_TO_DO}
 */
public record PushOutcome(
        End end,
        List<FactDifference> changed,
        List<String> sent,
        String wayBack,
        Optional<PushTrouble> trouble) {

    /** The ends of a push. */
    public enum End {
        /** The device has everything, was read again, and has saved it. */
        DONE,
        /** It had everything before; it was not touched. */
        NOTHING_TO_DO,
        /** It refused or could not be read, and was not changed. */
        UNTOUCHED,
        /** Something went wrong, and the device was seen to be as before. */
        TAKEN_BACK,
        /**
         * Something went wrong, and how the device stands is not known: it was not reached again,
         * or differs after the rollback. A device with a rollback timer reverts by itself; compare
         * it again after that.
         */
        UNKNOWN
    }

    public PushOutcome {
        changed = List.copyOf(changed);
        sent = List.copyOf(sent);
    }

    /** Returns whether the device is as it was asked to be. */
    public boolean isGood() {
        return end == End.DONE || end == End.NOTHING_TO_DO;
    }

    @Override
    public String toString() {
        return end + " " + changed + trouble.map(why -> ": " + why.words()).orElse("");
    }
}
