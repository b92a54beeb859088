package io.understudy.devices.job;

import io.understudy.devices.intent.DeviceIntent;
import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.intent.LoginIntent;
import io.understudy.devices.inventory.DeviceTargets;
import io.understudy.devices.inventory.DeviceTargets.Target;
import io.understudy.devices.inventory.GroupSettings;
import io.understudy.devices.job.JobBook.End;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceComparison;
import io.understudy.devices.push.DeviceFinder;
import io.understudy.devices.push.DevicePushes;
import io.understudy.devices.push.PushOutcome;
import io.understudy.devices.push.PushStep;
import io.understudy.devices.push.PushTrouble;
import io.understudy.devices.push.PushWatch;
import io.understudy.devices.radius.RadiusDevices;
import io.understudy.devices.store.SealedSettings;
import io.understudy.devices.view.DeviceCheck;
import io.understudy.devices.view.DeviceTrouble;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** Does with one device what a job is for, and says how the device stands afterwards. */
public final class DeviceWork implements Closeable {

    private static final System.Logger LOG = System.getLogger(DeviceWork.class.getName());
    private static final long WRITING_SECONDS = 20;

    private final DevicePushes pushes;
    private final DeviceFinder finder;
    private final Optional<PushWatch.LoginSight> logins;
    private final SealedSettings seal;
    private final Clock clock;
    private final Closeable end;

    /**
     * @param logins sees test logins arrive, where the RADIUS service is beside this one
     * @param end has all connections to devices closed
     */
    public DeviceWork(
            DevicePushes pushes,
            DeviceFinder finder,
            Optional<PushWatch.LoginSight> logins,
            SealedSettings seal,
            Clock clock,
            Closeable end) {
        this.pushes = pushes;
        this.finder = finder;
        this.logins = logins;
        this.seal = seal;
        this.clock = clock;
        this.end = end;
    }

    /**
     * The end of the work on a device.
     *
     * @param check how it was found beside its group; null if nobody knows any more
     */
    record Result(End end, DeviceCheck check) {

        /** A device that is as before this try need not be as before the one that was cut. */
        Result afterACut() {
            return end.state() == WorkState.FAILED
                    ? new Result(
                            new End(WorkState.UNKNOWN, end.changed(), end.sent(), end.trouble()),
                            check)
                    : this;
        }
    }

    /** Returns the result where this program failed and not the device. */
    static Result failed(Throwable failure) {
        LOG.log(System.Logger.Level.ERROR, "work on a device failed", failure);
        return new Result(
                new End(
                        WorkState.UNKNOWN,
                        List.of(),
                        List.of(),
                        new DeviceTrouble(
                                "FAILED_HERE",
                                Map.of(),
                                "This service failed; its log has the reason.")),
                null);
    }

    private Result refused(DeviceTrouble trouble) {
        return new Result(
                new End(WorkState.FAILED, List.of(), List.of(), trouble),
                Findings.troubled(trouble, clock.instant()));
    }

    /**
     * Begins, and returns at once.
     *
     * @param ways by which the device can be changed back, from this or the push to be undone
     */
    CompletableFuture<Result> begin(
            JobKind kind,
            Target target,
            GroupSettings settings,
            List<String> ways,
            JobReports reports) {
        if (target.access().isEmpty()) {
            return CompletableFuture.completedFuture(refused(DeviceTargets.noKey()));
        }
        if (kind != JobKind.UNDO && !settings.saysSomething()) {
            return CompletableFuture.completedFuture(refused(Findings.noIntent()));
        }
        try {
            DeviceAccess access = target.access().get();
            return access.kind().isEmpty()
                    ? find(target.id(), access, reports)
                            .thenCompose(
                                    found ->
                                            found.trouble != null
                                                    ? CompletableFuture.completedFuture(
                                                            refused(found.trouble))
                                                    : work(
                                                            kind,
                                                            target,
                                                            found.access,
                                                            settings,
                                                            ways,
                                                            reports))
                    : work(kind, target, access, settings, ways, reports);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private record Found(DeviceAccess access, DeviceTrouble trouble) {}

    private CompletableFuture<Found> find(long device, DeviceAccess access, JobReports reports) {
        return finder.find(access)
                .thenApply(
                        found -> {
                            if (found.trouble().isPresent()) {
                                return new Found(access, found.trouble().get().shown());
                            }
                            reports.write(
                                    book ->
                                            book.with(
                                                    connection ->
                                                            DeviceTargets.storeIdentity(
                                                                    connection, device, found)));
                            return new Found(
                                    new DeviceAccess(
                                            access.name(),
                                            access.address(),
                                            access.port(),
                                            found.kind(),
                                            access.key(),
                                            access.silence(),
                                            access.charset()),
                                    null);
                        });
    }

    private CompletableFuture<Result> work(
            JobKind kind,
            Target target,
            DeviceAccess access,
            GroupSettings settings,
            List<String> ways,
            JobReports reports) {
        DeviceIntent intent = settings.intent();
        ConfigurationRecorder recorder =
                new ConfigurationRecorder(kind, target.id(), reports, clock);
        boolean wasCut = kind == JobKind.PUSH && !ways.isEmpty();
        PushWatch watch =
                watch(
                        target.id(),
                        wasCut,
                        reports,
                        recorder,
                        address -> registerClient(access.at(address), intent, reports));
        CompletableFuture<Result> result =
                switch (kind) {
                    case CHECK ->
                            pushes.compare(access, intent).thenApply(one -> checked(one, recorder));
                    case PUSH -> push(access, intent, watch, reports);
                    case UNDO -> undo(access, ways, watch).thenApply(this::undone);
                };
        return result.whenComplete((done, failure) -> recorder.finish());
    }

    /** Makes RADIUS accept a source address, and returns the secret that it has for it. */
    private Optional<HiddenWord> registerClient(
            DeviceAccess source, DeviceIntent wanted, JobReports reports) {
        DeviceIntent agreed =
                await(agree(source, wanted, reports), "the RADIUS client was not stored");
        if (!agreed.faults().isEmpty()) {
            throw new IllegalStateException(
                    "the RADIUS secret of " + source.address() + " cannot be sent to a device");
        }
        return agreed.logins().map(LoginIntent::secret);
    }

    private CompletableFuture<DeviceIntent> agree(
            DeviceAccess access, DeviceIntent wanted, JobReports reports) {
        AtomicReference<DeviceIntent> agreed = new AtomicReference<>();
        return reports.write(
                        book ->
                                agreed.set(
                                        book.with(
                                                connection ->
                                                        RadiusDevices.agreed(
                                                                connection, access, wanted, seal))))
                .thenApply(entered -> agreed.get());
    }

    private static <T> T await(CompletableFuture<T> written, String failure) {
        try {
            return written.get(WRITING_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IllegalStateException(failure, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(failure, e);
        }
    }

    private CompletableFuture<Result> push(
            DeviceAccess access, DeviceIntent wanted, PushWatch watch, JobReports reports) {
        return agree(access, wanted, reports)
                .thenCompose(
                        agreed ->
                                agreed.faults().isEmpty()
                                        ? pushes.push(access, agreed, watch).thenApply(this::pushed)
                                        : CompletableFuture.completedFuture(
                                                refused(Findings.unsafeSecret())));
    }

    private Result checked(DeviceComparison comparison, ConfigurationRecorder recorder) {
        recorder.read(comparison.configuration());
        DeviceCheck check = Findings.check(comparison, clock.instant());
        WorkState state =
                check.trouble() != null
                        ? WorkState.FAILED
                        : comparison.isAsWanted() ? WorkState.NOTHING_TO_DO : WorkState.DONE;
        return new Result(
                new End(state, check.differences(), check.preview(), check.trouble()), check);
    }

    private Result pushed(PushOutcome outcome) {
        End result = end(outcome);
        return new Result(
                result,
                outcome.isGood()
                        ? new DeviceCheck(
                                clock.instant().toString(),
                                List.of(),
                                List.of(),
                                List.of(),
                                false,
                                false,
                                null,
                                List.of())
                        : Findings.troubled(result.trouble(), clock.instant()));
    }

    private Result undone(PushOutcome outcome) {
        return new Result(end(outcome), null);
    }

    private static End end(PushOutcome outcome) {
        WorkState state =
                switch (outcome.end()) {
                    case DONE -> WorkState.DONE;
                    case NOTHING_TO_DO -> WorkState.NOTHING_TO_DO;
                    case UNTOUCHED, TAKEN_BACK -> WorkState.FAILED;
                    case UNKNOWN -> WorkState.UNKNOWN;
                };
        return new End(
                state,
                Findings.facts(outcome.changed()),
                outcome.sent(),
                outcome.trouble().map(PushTrouble::shown).orElse(null));
    }

    /** The last change goes first; a failure leaves the others as they are. */
    private CompletableFuture<PushOutcome> undo(
            DeviceAccess access, List<String> ways, PushWatch watch) {
        List<String> left = new ArrayList<>(ways);
        Collections.reverse(left);
        CompletableFuture<PushOutcome> all =
                CompletableFuture.completedFuture(
                        new PushOutcome(
                                PushOutcome.End.NOTHING_TO_DO,
                                List.of(),
                                List.of(),
                                "",
                                Optional.empty()));
        for (String way : left) {
            all =
                    all.thenCompose(
                            before ->
                                    before.isGood()
                                            ? pushes.undo(access, way, watch)
                                                    .thenApply(next -> combined(before, next))
                                            : CompletableFuture.completedFuture(before));
        }
        return all;
    }

    /** A device on which an earlier step succeeded is not as before when a later one fails. */
    private static PushOutcome combined(PushOutcome earlier, PushOutcome later) {
        return earlier.end() == PushOutcome.End.DONE && !later.isGood()
                ? new PushOutcome(
                        PushOutcome.End.UNKNOWN,
                        later.changed(),
                        later.sent(),
                        later.wayBack(),
                        later.trouble())
                : later;
    }

    private PushWatch watch(
            long device,
            boolean wasCut,
            JobReports reports,
            ConfigurationRecorder recorder,
            Function<String, Optional<HiddenWord>> clients) {
        return new PushWatch() {
            @Override
            public boolean wasCut() {
                return wasCut;
            }

            @Override
            public void reached(PushStep step) {
                reports.write(book -> book.step(reports.job(), device, step.name()));
            }

            @Override
            public void willChange(String wayBack) {
                recorder.beforeChange();
                await(
                        reports.write(book -> book.addWay(reports.job(), device, wayBack)),
                        "no rollback record is stored");
            }

            @Override
            public void configurationRead(String text) {
                recorder.read(text);
            }

            @Override
            public Optional<HiddenWord> registerClient(String address) {
                return clients.apply(address);
            }

            @Override
            public void didChange(String wayBack) {
                reports.write(book -> book.replaceLastWay(reports.job(), device, wayBack));
            }

            @Override
            public Optional<LoginSight> logins() {
                return logins;
            }
        };
    }

    /** Closes all connections to devices: another node may go on with them. */
    @Override
    public void close() {
        try {
            end.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
