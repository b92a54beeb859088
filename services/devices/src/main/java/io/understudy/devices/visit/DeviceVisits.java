package io.understudy.devices.visit;

import io.understudy.devices.intent.DeviceIntent;
import io.understudy.devices.intent.SafeWords;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceComparison;
import io.understudy.devices.push.DeviceFinder;
import io.understudy.devices.push.DeviceKey;
import io.understudy.devices.push.DevicePushes;
import io.understudy.devices.push.FoundDevice;
import io.understudy.devices.push.PushLimits;
import io.understudy.devices.push.PushOutcome;
import io.understudy.devices.push.PushOutcome.End;
import io.understudy.devices.push.PushTrouble;
import io.understudy.devices.push.PushTrouble.Cause;
import io.understudy.devices.push.PushWarning;
import io.understudy.devices.push.PushWatch;
import io.understudy.devices.speak.Agents;
import io.understudy.devices.speak.DeviceTroubleException;
import io.understudy.devices.speak.SshDoor;
import io.understudy.devices.template.DeviceTemplate;
import io.understudy.devices.template.DeviceTemplates;
import io.understudy.devices.visit.Reading.Moment;
import io.understudy.os.threads.Threads;
import io.understudy.part.view.SheetFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Visits devices: by SNMP without a thread for each, by SSH and NETCONF with a thread for each. */
public final class DeviceVisits implements DevicePushes, DeviceFinder, AutoCloseable {

    private static final int THREADS_FOR_AGENTS = 2;
    private static final int WORD_BITS = 40;
    private static final int WORD_RADIX = 36;

    private final DeviceTemplates templates;
    private final PushLimits limits;
    private final RandomGenerator random;
    private final ExecutorService blocking;
    private final ExecutorService quick;
    private final Turns shellTurns;
    private final Turns agentTurns;
    private final SshDoor door = new SshDoor();
    private final Agents agents;

    /**
     * Starts the threads; {@link #close} ends them.
     *
     * @param random makes up the names of test logins
     */
    public DeviceVisits(DeviceTemplates templates, PushLimits limits, RandomGenerator random) {
        this.templates = templates;
        this.limits = limits;
        this.random = random;
        blocking = Threads.blocking("device", limits.shells());
        quick = Threads.blocking("agents", THREADS_FOR_AGENTS);
        shellTurns = new Turns(limits.shells(), limits.waiting(), quick);
        agentTurns = new Turns(limits.agents(), limits.waiting(), quick);
        agents = new Agents(quick);
    }

    @Override
    public CompletableFuture<DeviceComparison> compare(DeviceAccess device, DeviceIntent intent) {
        return visit(
                        device,
                        intent,
                        visit ->
                                visit.read(Moment.FIRST)
                                        .thenApply(found -> comparison(intent, found)))
                .exceptionally(why -> DeviceComparison.not(Troubles.of(why)));
    }

    private static DeviceComparison comparison(DeviceIntent intent, Reading found) {
        Reading.Findings findings = found.findings();
        List<PushWarning> warnings = new ArrayList<>();
        if (!found.returnsByItself() && !found.differences().isEmpty()) {
            warnings.add(PushWarning.noAutomaticRollback());
        }
        if (!findings.useChecked()) {
            intent.logins().ifPresent(one -> warnings.add(PushWarning.useNotChecked(one.scheme())));
        }
        warnings.addAll(findings.warnings());
        findings.loginSource().map(PushWarning::otherSource).ifPresent(warnings::add);
        boolean possible = findings.obstacle().isEmpty();
        return new DeviceComparison(
                possible ? found.differences() : List.of(),
                possible ? found.preview() : List.of(),
                found.returnsByItself(),
                found.unsaved(),
                findings.obstacle(),
                possible ? warnings : List.of(),
                found.text());
    }

    @Override
    public CompletableFuture<PushOutcome> push(
            DeviceAccess device, DeviceIntent intent, PushWatch watch) {
        return pushOnce(device, intent, watch)
                .exceptionallyCompose(
                        why ->
                                why.getCause() instanceof OtherSecretException other
                                        ? pushWithSecret(
                                                device, intent.withSecret(other.secret()), watch)
                                        : CompletableFuture.failedFuture(why))
                .exceptionally(why -> untouched(Troubles.of(why)));
    }

    private CompletableFuture<PushOutcome> pushOnce(
            DeviceAccess device, DeviceIntent intent, PushWatch watch) {
        return visit(device, intent, visit -> course(device, intent, visit, watch).push());
    }

    private CompletableFuture<PushOutcome> pushWithSecret(
            DeviceAccess device, DeviceIntent intent, PushWatch watch) {
        if (intent.faults().isEmpty()) {
            return pushOnce(device, intent, watch);
        }
        return CompletableFuture.failedFuture(
                DeviceTroubleException.of(
                        Cause.NOT_POSSIBLE,
                        "The RADIUS client entry for the source address of "
                                + device.name()
                                + " has a secret with characters that cannot be sent to a device."
                                + " Change that secret.",
                        "what",
                        "secret"));
    }

    @Override
    public CompletableFuture<PushOutcome> undo(
            DeviceAccess device, String wayBack, PushWatch watch) {
        WayBack way;
        try {
            way = WayBack.read(wayBack);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(e);
        }
        return visit(
                        device,
                        way.intent(),
                        visit -> new UndoWorkflow(device, visit, watch, way).run())
                .exceptionally(why -> untouched(Troubles.of(why)));
    }

    private static PushOutcome untouched(PushTrouble why) {
        return new PushOutcome(End.UNTOUCHED, List.of(), List.of(), "", Optional.of(why));
    }

    private PushCourse course(
            DeviceAccess device, DeviceIntent intent, DeviceVisit visit, PushWatch watch) {
        return new PushCourse(device, intent, visit, watch, limits, blocking, this::word);
    }

    private String word() {
        return Long.toString(random.nextLong(1L << WORD_BITS), WORD_RADIX);
    }

    private <T> CompletableFuture<T> visit(
            DeviceAccess device,
            DeviceIntent intent,
            Function<DeviceVisit, CompletableFuture<T>> work) {
        List<SheetFault> faults = new ArrayList<>(device.faults());
        faults.addAll(intent.faults());
        if (!faults.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException("cannot be sent to a device: " + faults));
        }
        return inTurn(
                device,
                found -> {
                    DeviceVisit visit;
                    try {
                        visit = open(found, intent);
                    } catch (DeviceTroubleException e) {
                        return CompletableFuture.failedFuture(e);
                    }
                    return work.apply(visit).whenComplete((done, failed) -> visit.close());
                });
    }

    private <T> CompletableFuture<T> inTurn(
            DeviceAccess device, Function<DeviceAccess, CompletableFuture<T>> work) {
        boolean bySsh = device.key() instanceof DeviceKey.ShellUser;
        Supplier<CompletableFuture<T>> turn =
                bySsh || SafeWords.isAddress(device.address())
                        ? () -> work.apply(device)
                        // A name server may take its time, which must not hold up the others.
                        : () ->
                                Conversation.run(blocking, () -> Agents.byNumber(device))
                                        .thenCompose(work);
        return (bySsh ? shellTurns : agentTurns)
                .take(turn)
                .orElseGet(
                        () ->
                                CompletableFuture.failedFuture(
                                        DeviceTroubleException.of(
                                                Cause.TOO_MANY,
                                                device.name()
                                                        + " is not asked, as "
                                                        + limits.waiting()
                                                        + " devices wait already: try again later",
                                                "waiting",
                                                String.valueOf(limits.waiting()))));
    }

    private DeviceVisit open(DeviceAccess device, DeviceIntent intent)
            throws DeviceTroubleException {
        boolean bySsh = device.key() instanceof DeviceKey.ShellUser;
        if (device.kind().equals(DeviceAccess.SNMP) && !bySsh) {
            return new AgentVisit(agents, quick, device, intent);
        }
        if (device.kind().equals(DeviceAccess.NETCONF) && bySsh) {
            return new NetconfVisit(door, device, intent, limits).on(blocking);
        }
        Optional<DeviceTemplate> template = templates.find(device.kind());
        if (template.isEmpty() || !bySsh) {
            throw DeviceTroubleException.of(
                    Cause.UNKNOWN_KIND,
                    device.name()
                            + " is of the kind '"
                            + device.kind()
                            + "', which cannot be configured with the key that is entered:"
                            + " auto-detect its kind, or add a template",
                    "kind",
                    device.kind());
        }
        return new ShellVisit(door, device, template.get(), intent, limits).on(blocking);
    }

    @Override
    public CompletableFuture<FoundDevice> find(DeviceAccess device) {
        if (!device.faults().isEmpty()) {
            return CompletableFuture.failedFuture(
                    new IllegalArgumentException("no device: " + device.faults()));
        }
        FirstVisit visit = new FirstVisit(templates, limits);
        return inTurn(
                        device,
                        found ->
                                found.key() instanceof DeviceKey.ShellUser
                                        ? Conversation.run(blocking, () -> visit.ask(door, found))
                                        : visit.ask(agents, found))
                .exceptionally(why -> FoundDevice.not(Troubles.of(why)));
    }

    /** Returns the supported kinds: the templates, {@code snmp} and {@code netconf}. */
    public List<DeviceKind> kinds() {
        List<DeviceKind> kinds = new ArrayList<>();
        for (DeviceTemplate one : templates.all()) {
            kinds.add(new DeviceKind(one.name(), one.title(), "SSH", one.mayReturnByItself()));
        }
        kinds.add(new DeviceKind(DeviceAccess.SNMP, "SNMP", "SNMP", false));
        kinds.add(new DeviceKind(DeviceAccess.NETCONF, "NETCONF", "NETCONF", true));
        return kinds;
    }

    /** Ends all conversations in the middle of what they are about; their futures fail. */
    @Override
    public void close() {
        blocking.shutdownNow();
        door.close();
        agents.close();
        quick.shutdown();
    }
}
