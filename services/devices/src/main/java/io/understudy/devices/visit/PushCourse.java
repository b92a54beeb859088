package io.understudy.devices.visit;

import io.understudy.devices.intent.DeviceIntent;
import io.understudy.devices.intent.FactDifference;
import io.understudy.devices.intent.FactDifference.Subject;
import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceKey;
import io.understudy.devices.push.PushLimits;
import io.understudy.devices.push.PushOutcome;
import io.understudy.devices.push.PushOutcome.End;
import io.understudy.devices.push.PushStep;
import io.understudy.devices.push.PushTrouble;
import io.understudy.devices.push.PushTrouble.Cause;
import io.understudy.devices.push.PushWatch;
import io.understudy.devices.snapshot.ConfigurationDelta;
import io.understudy.devices.speak.DeviceTroubleException;
import io.understudy.devices.visit.Reading.Moment;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The steps of one push, in their order. Whatever goes wrong after the device was first touched is
 * taken back, and looked at again.
 */
final class PushCourse {

    private static final System.Logger LOG = System.getLogger(PushCourse.class.getName());

    private final DeviceAccess device;
    private final DeviceIntent intent;
    private final DeviceVisit visit;
    private final PushWatch watch;
    private final Executor blocking;

    /** Empty if the push is not about logins, or none can be seen. */
    private final Optional<TestLogins> logins;

    private WayBack way;
    private boolean isTouched;
    private boolean isSaved;

    /**
     * @param blocking for calls of the watch that may take a while
     * @param madeUpWords names and passwords for test logins
     */
    PushCourse(
            DeviceAccess device,
            DeviceIntent intent,
            DeviceVisit visit,
            PushWatch watch,
            PushLimits limits,
            Executor blocking,
            Supplier<String> madeUpWords) {
        this.device = device;
        this.intent = intent;
        this.visit = visit;
        this.watch = watch;
        this.blocking = blocking;
        logins =
                watch.logins()
                        .filter(sight -> intent.logins().isPresent())
                        .map(
                                sight ->
                                        new TestLogins(
                                                device.name(),
                                                intent.logins().get().servers(),
                                                visit,
                                                sight,
                                                limits,
                                                blocking,
                                                madeUpWords));
    }

    CompletableFuture<PushOutcome> push() {
        watch.reached(PushStep.READ);
        return read(Moment.FIRST)
                .thenCompose(PushCourse::requireNoObstacle)
                .thenCompose(this::registerSource)
                .thenCompose(this::lookAtSecrets)
                .thenCompose(
                        found ->
                                found.differences().isEmpty() && !watch.wasCut()
                                        ? end(End.NOTHING_TO_DO, found, "", Optional.empty())
                                        : change(found))
                .exceptionally(
                        why -> outcome(End.UNTOUCHED, Reading.asWanted(), "", Troubles.of(why)));
    }

    private static CompletableFuture<Reading> requireNoObstacle(Reading found) {
        return found.findings()
                .obstacle()
                .map(
                        why ->
                                CompletableFuture.<Reading>failedFuture(
                                        new DeviceTroubleException(why)))
                .orElseGet(() -> CompletableFuture.completedFuture(found));
    }

    /** The servers know a device by the source address of its requests, and its secret by that. */
    private CompletableFuture<Reading> registerSource(Reading found) {
        Optional<String> source = found.findings().loginSource();
        if (source.isEmpty()) {
            return CompletableFuture.completedFuture(found);
        }
        HiddenWord secret = intent.logins().orElseThrow().secret();
        return Conversation.run(blocking, () -> register(source.get()))
                .thenCompose(
                        registered ->
                                registered.filter(other -> !other.equals(secret)).isEmpty()
                                        ? CompletableFuture.completedFuture(found)
                                        : CompletableFuture.failedFuture(
                                                new OtherSecretException(registered.get())));
    }

    private Optional<HiddenWord> register(String address) throws DeviceTroubleException {
        try {
            return watch.registerClient(address);
        } catch (RuntimeException e) {
            throw notRecorded("its source address " + address + " could not be registered", e);
        }
    }

    private DeviceTroubleException notRecorded(String what, RuntimeException why) {
        return DeviceTroubleException.of(
                Cause.WAY_BACK_NOT_KEPT,
                "%s was not touched, as %s (%s): see whether the database takes changes"
                        .formatted(device.name(), what, why.getMessage()),
                "why",
                String.valueOf(why.getMessage()));
    }

    /** Reads the running configuration and reports it for the history. */
    private CompletableFuture<Reading> read(Moment moment) {
        return visit.read(moment).thenApply(found -> found.reportTo(watch));
    }

    private CompletableFuture<PushOutcome> change(Reading found) {
        way = WayBack.of(intent, found);
        return keepWayBack()
                .thenCompose(
                        kept -> {
                            isTouched = true;
                            return keepEarlier();
                        })
                .thenCompose(
                        free -> {
                            if (found.returnsByItself()) {
                                watch.reached(PushStep.ARM);
                            }
                            watch.reached(PushStep.CHANGE);
                            return visit.change();
                        })
                .thenCompose(
                        changed -> {
                            watch.reached(PushStep.READ_AGAIN);
                            return read(Moment.CHANGED);
                        })
                .thenCompose(
                        now -> {
                            recordChange(found, now);
                            return demandNothingLeft(now, Cause.NOT_DONE)
                                    .thenCompose(complete -> requireNoServerLost(found, now));
                        })
                .thenCompose(right -> testLogins(found))
                .thenCompose(seen -> verifyLogin())
                .thenCompose(
                        verified -> {
                            if (found.returnsByItself()) {
                                watch.reached(PushStep.CONFIRM);
                            }
                            return visit.keep();
                        })
                .thenCompose(kept -> save())
                .thenCompose(saved -> visit.read(Moment.SAVED))
                .thenCompose(now -> demandNothingLeft(now, Cause.NOT_SAVED))
                .thenCompose(done -> end(End.DONE, found, way.toText(), Optional.empty()))
                .exceptionallyCompose(why -> failed(found, why));
    }

    /** A server that was moved must be back. By SNMP a scheme has two places, and may lose one. */
    private CompletableFuture<Void> requireNoServerLost(Reading before, Reading now) {
        Optional<String> lost =
                before.snapshot().serverOrder().stream()
                        .filter(server -> !now.snapshot().serverOrder().contains(server))
                        .findFirst();
        if (lost.isEmpty() || !(device.key() instanceof DeviceKey.ShellUser)) {
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.failedFuture(
                DeviceTroubleException.of(
                        Cause.NOT_DONE,
                        "%s accepted the change and lost '%s'.".formatted(device.name(), lost.get())
                                + " Check how many servers its scheme can hold, or configure it by hand.",
                        "what",
                        lost.get()));
    }

    private void recordChange(Reading before, Reading now) {
        way = way.with(ConfigurationDelta.between(before.snapshot(), now.snapshot()));
        watch.didChange(way.toText());
    }

    private CompletableFuture<Void> verifyLogin() {
        if (device.key() instanceof DeviceKey.ShellUser) {
            watch.reached(PushStep.VERIFY_LOGIN);
        }
        return visit.verifyLogin();
    }

    private CompletableFuture<Void> keepEarlier() {
        return watch.wasCut() ? visit.keepEarlier() : CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> save() {
        watch.reached(PushStep.SAVE);
        isSaved = true;
        return visit.save();
    }

    private CompletableFuture<Void> keepWayBack() {
        return Conversation.run(
                blocking,
                () -> {
                    try {
                        watch.willChange(way.toText());
                        return null;
                    } catch (RuntimeException e) {
                        // The watch is the caller's; whatever stops it, the device stays as it is.
                        throw notRecorded("its rollback record could not be stored", e);
                    }
                });
    }

    private CompletableFuture<Void> demandNothingLeft(Reading now, Cause cause) {
        if (now.differences().isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        FactDifference left = now.differences().get(0);
        String what = left.subject() + " " + left.place();
        return CompletableFuture.failedFuture(
                DeviceTroubleException.of(
                        cause,
                        device.name()
                                + (cause == Cause.NOT_SAVED
                                        ? " has not saved '"
                                        : " accepted but did not apply '")
                                + what
                                + "': update its software, or configure this by hand",
                        cause == Cause.NOT_SAVED ? "answer" : "what",
                        what));
    }

    /**
     * Finds out whether the device shares the right secret with the servers that it asks already,
     * as no device shows its secrets.
     */
    private CompletableFuture<Reading> lookAtSecrets(Reading found) {
        if (logins.isEmpty()) {
            return CompletableFuture.completedFuture(found);
        }
        List<String> known =
                intent.logins().orElseThrow().servers().stream()
                        .filter(server -> found.differences().stream().noneMatch(isNew(server)))
                        .toList();
        return logins.get()
                .findWrongSecret(known)
                .thenCompose(
                        wrong -> {
                            if (!wrong) {
                                return CompletableFuture.completedFuture(found);
                            }
                            visit.renewSecrets();
                            return read(Moment.FIRST);
                        });
    }

    private static Predicate<FactDifference> isNew(String server) {
        return one -> one.subject() == Subject.LOGIN_SERVER && one.place().startsWith(server + ":");
    }

    private CompletableFuture<Void> testLogins(Reading found) {
        boolean about =
                found.differences().stream()
                        .map(FactDifference::subject)
                        .anyMatch(Subject::isOfLogins);
        if (logins.isEmpty() || !about) {
            return CompletableFuture.completedFuture(null);
        }
        watch.reached(PushStep.TEST_LOGIN);
        return logins.get().demandAnswers();
    }

    private CompletableFuture<PushOutcome> failed(Reading found, Throwable why) {
        boolean timerRefused =
                Troubles.find(why).filter(one -> one.cause() == Cause.ROLLBACK_NOT_SET).isPresent();
        if (!isTouched || timerRefused) {
            return ended(End.UNTOUCHED, found, "", why);
        }
        return takeBack(found)
                .handle((differences, worse) -> rolledBack(found, why, differences, worse))
                .thenCompose(outcome -> outcome);
    }

    private CompletableFuture<PushOutcome> rolledBack(
            Reading found, Throwable why, List<String> differences, Throwable worse) {
        if (worse != null) {
            // The first trouble is what people have to know.
            String words =
                    Troubles.find(worse).map(PushTrouble::words).orElse(String.valueOf(worse));
            LOG.log(Level.WARNING, device.name() + " was not rolled back: " + words);
            return ended(End.UNKNOWN, found, way.toText(), why);
        }
        if (differences.isEmpty()) {
            return ended(End.TAKEN_BACK, found, "", why);
        }
        String reason = Troubles.of(why).words();
        return ended(
                End.UNKNOWN,
                found,
                way.toText(),
                RollbackErrors.notRestored(device.name(), differences, reason));
    }

    /** A failure that is not the device's goes on to the caller, once the device is put back. */
    private static CompletableFuture<PushOutcome> ended(
            End end, Reading found, String way, Throwable why) {
        return Troubles.find(why)
                .map(trouble -> end(end, found, way, Optional.of(trouble)))
                .orElseGet(() -> CompletableFuture.failedFuture(why));
    }

    /**
     * Rolls back and returns how the device still differs from the first reading. A rollback that
     * leaves differences is neither confirmed nor saved, so that the device's own timer or a
     * restart can still repair it.
     */
    private CompletableFuture<List<String>> takeBack(Reading found) {
        watch.reached(PushStep.TAKE_BACK);
        return visit.takeBack(way)
                .thenCompose(done -> read(Moment.BACK))
                .thenCompose(
                        now -> {
                            List<String> differences =
                                    now.snapshot().differencesFrom(found.snapshot());
                            if (differences.isEmpty()) {
                                return confirmRollback().thenApply(confirmed -> differences);
                            }
                            recordChange(found, now);
                            return CompletableFuture.completedFuture(differences);
                        });
    }

    private CompletableFuture<Void> confirmRollback() {
        return isSaved ? visit.keep().thenCompose(confirmed -> visit.save()) : visit.keep();
    }

    private static PushOutcome outcome(End end, Reading found, String way, PushTrouble why) {
        return new PushOutcome(end, found.differences(), found.preview(), way, Optional.of(why));
    }

    private static CompletableFuture<PushOutcome> end(
            End end, Reading found, String way, Optional<PushTrouble> why) {
        return CompletableFuture.completedFuture(
                new PushOutcome(end, found.differences(), found.preview(), way, why));
    }
}
