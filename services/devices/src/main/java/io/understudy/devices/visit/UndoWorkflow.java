package io.understudy.devices.visit;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.PushOutcome;
import io.understudy.devices.push.PushOutcome.End;
import io.understudy.devices.push.PushStep;
import io.understudy.devices.push.PushTrouble;
import io.understudy.devices.push.PushTrouble.Cause;
import io.understudy.devices.push.PushWatch;
import io.understudy.devices.snapshot.ConfigurationLine;
import io.understudy.devices.speak.DeviceTroubleException;
import io.understudy.devices.visit.Reading.Moment;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Undoes an earlier push. An undo is a change like any other: it runs under the device's timed
 * rollback, and is confirmed and saved only after it was read back and a new login has worked.
 */
final class UndoWorkflow {

    private final DeviceAccess device;
    private final DeviceVisit visit;
    private final PushWatch watch;
    private final WayBack way;

    UndoWorkflow(DeviceAccess device, DeviceVisit visit, PushWatch watch, WayBack way) {
        this.device = device;
        this.visit = visit;
        this.watch = watch;
        this.way = way;
    }

    /** Fails only if the device was not touched, or for a reason that is not the device's. */
    CompletableFuture<PushOutcome> run() {
        watch.reached(PushStep.READ);
        return read(Moment.FIRST).thenCompose(this::undo);
    }

    /** Reads the running configuration and reports it for the history. */
    private CompletableFuture<Reading> read(Moment moment) {
        return visit.read(moment).thenApply(found -> found.reportTo(watch));
    }

    private CompletableFuture<PushOutcome> undo(Reading before) {
        List<ConfigurationLine> later =
                way.delta() == null ? List.of() : way.delta().laterChanges(before.snapshot());
        if (!later.isEmpty()) {
            return failedFuture(
                    RollbackErrors.changedSince(device.name(), later.get(0).toString()));
        }
        watch.reached(PushStep.TAKE_BACK);
        return visit.takeBack(way)
                .thenCompose(sent -> read(Moment.BACK))
                .thenCompose(now -> requireUndone(before, now))
                .thenCompose(undone -> visit.verifyLogin())
                .thenCompose(verified -> visit.keep())
                .thenCompose(confirmed -> visit.save())
                .thenCompose(saved -> visit.read(Moment.SAVED))
                .thenCompose(this::requireSaved)
                .thenApply(
                        done ->
                                new PushOutcome(
                                        End.DONE, way.before(), List.of(), "", Optional.empty()))
                .exceptionallyCompose(why -> failed(before, Troubles.of(why)));
    }

    private CompletableFuture<Void> requireUndone(Reading before, Reading now) {
        List<String> differences =
                way.delta() == null
                        ? List.of()
                        : way.delta().checkUndo(before.snapshot(), now.snapshot());
        if (!differences.isEmpty()) {
            return failedFuture(RollbackErrors.notRestored(device.name(), differences, ""));
        }
        if (way.isTaken(now.differences())) {
            return completedFuture(null);
        }
        return failedFuture(
                DeviceTroubleException.of(
                        Cause.NOT_DONE,
                        device.name()
                                + " still has the settings that the undo should remove: it may"
                                + " have been reconfigured since; compare it again",
                        "what",
                        "undo"));
    }

    private CompletableFuture<Void> requireSaved(Reading saved) {
        List<ConfigurationLine> left =
                way.delta() == null ? List.of() : way.delta().leftIn(saved.snapshot());
        if (left.isEmpty()) {
            return completedFuture(null);
        }
        return failedFuture(
                DeviceTroubleException.of(
                        Cause.NOT_SAVED,
                        device.name()
                                + " still has '"
                                + left.get(0)
                                + "' in its saved configuration: save it on the device",
                        "answer",
                        left.get(0).toString()));
    }

    private CompletableFuture<PushOutcome> failed(Reading before, PushTrouble why) {
        CompletableFuture<End> end =
                switch (why.cause()) {
                    case NEW_LOGIN_FAILED -> pushAgain(before);
                    case NAME_CONFLICT -> completedFuture(End.UNTOUCHED);
                    default -> completedFuture(End.UNKNOWN);
                };
        return end.thenApply(
                how -> new PushOutcome(how, List.of(), List.of(), way.toText(), Optional.of(why)));
    }

    /** Restores the pushed servers in the session that is still open, since logins need them. */
    private CompletableFuture<End> pushAgain(Reading before) {
        return read(Moment.FIRST)
                .thenCompose(now -> isSame(before, now) ? completedFuture(null) : visit.change())
                .thenCompose(changed -> read(Moment.CHANGED))
                .thenCompose(
                        now ->
                                isSame(before, now)
                                        ? visit.keep().thenApply(confirmed -> End.TAKEN_BACK)
                                        : completedFuture(End.UNKNOWN))
                .exceptionally(failure -> End.UNKNOWN);
    }

    private static boolean isSame(Reading before, Reading now) {
        return now.snapshot().differencesFrom(before.snapshot()).isEmpty();
    }
}
