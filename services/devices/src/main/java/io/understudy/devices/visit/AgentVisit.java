package io.understudy.devices.visit;

import io.understudy.devices.agent.AgentChange;
import io.understudy.devices.agent.AgentRows;
import io.understudy.devices.agent.DomainTable;
import io.understudy.devices.agent.SchemeTables;
import io.understudy.devices.agent.TrapTables;
import io.understudy.devices.intent.DeviceIntent;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.PushTrouble.Cause;
import io.understudy.devices.snapshot.ConfigurationLine;
import io.understudy.devices.snapshot.ConfigurationSnapshot;
import io.understudy.devices.speak.Agents;
import io.understudy.devices.speak.DeviceTroubleException;
import io.understudy.devices.visit.Reading.Moment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.snmp4j.smi.Integer32;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.VariableBinding;

/** A visit by SNMP. */
final class AgentVisit implements DeviceVisit {

    private static final OID MAKER = new OID("1.3.6.1.2.1.1.2.0");

    /** HH3C-CONFIG-MAN-MIB: when the configuration was changed and saved, and the order to save. */
    private static final OID CHANGED = new OID("1.3.6.1.4.1.25506.2.4.1.1.1.0");

    private static final OID SAVED = new OID("1.3.6.1.4.1.25506.2.4.1.1.2.0");
    private static final OID ORDERS = new OID("1.3.6.1.4.1.25506.2.4.1.2.4.1");
    private static final int ORDER_KIND = 2;
    private static final int ORDER_STATUS = 9;
    private static final int SAVE = 1;
    private static final int CREATE_AND_GO = 4;
    private static final int LOOKS_FOR_SAVED = 20;
    private static final long MILLIS_BETWEEN = 500;

    private final Agents agents;
    private final Executor then;
    private final DeviceAccess device;
    private final DeviceIntent intent;
    private List<AgentChange> changes = List.of();

    AgentVisit(Agents agents, Executor then, DeviceAccess device, DeviceIntent intent) {
        this.agents = agents;
        this.then = then;
        this.device = device;
        this.intent = intent;
    }

    @Override
    public CompletableFuture<Reading> read(Moment moment) {
        List<OID> tables = new ArrayList<>();
        intent.traps().ifPresent(traps -> tables.addAll(TrapTables.TABLES));
        if (intent.logins().isEmpty()) {
            return walk(tables).thenCompose(rows -> compare(moment, rows, false));
        }
        tables.addAll(SchemeTables.TABLES);
        if (moment == Moment.FIRST) {
            tables.add(DomainTable.TABLE);
        }
        return agents.get(device, List.of(MAKER, CHANGED, SAVED))
                .thenCompose(
                        about -> {
                            // An agent may not show who made it.
                            if (!(about.get(0).getVariable() instanceof OID maker)
                                    || !maker.startsWith(SchemeTables.MAKER)) {
                                return CompletableFuture.failedFuture(noSchemes());
                            }
                            boolean unsaved =
                                    moment == Moment.FIRST
                                            && !about.get(1).isException()
                                            && !isSaved(about.subList(1, about.size()));
                            return walk(tables).thenCompose(rows -> compare(moment, rows, unsaved));
                        });
    }

    private DeviceTroubleException noSchemes() {
        return DeviceTroubleException.of(
                Cause.NOT_POSSIBLE,
                device.name()
                        + " cannot have its RADIUS servers set by SNMP, which only H3C"
                        + " devices support: configure it by SSH or NETCONF",
                "what",
                "RADIUS");
    }

    private CompletableFuture<List<VariableBinding>> walk(List<OID> tables) {
        CompletableFuture<List<VariableBinding>> all =
                CompletableFuture.completedFuture(new ArrayList<>());
        for (OID table : tables) {
            all =
                    all.thenCompose(
                            found ->
                                    agents.walk(device, table)
                                            .thenApply(
                                                    more -> {
                                                        found.addAll(more);
                                                        return found;
                                                    }));
        }
        return all;
    }

    private CompletableFuture<Reading> compare(
            Moment moment, List<VariableBinding> read, boolean unsaved) {
        AgentRows rows = new AgentRows(read);
        List<AgentChange> found = new ArrayList<>();
        intent.traps()
                .ifPresent(
                        traps ->
                                found.addAll(
                                        TrapTables.changes(traps, rows, moment != Moment.CHANGED)));
        if (intent.logins().isPresent()) {
            try {
                found.addAll(SchemeTables.changes(device.name(), intent.logins().get(), rows));
            } catch (DeviceTroubleException e) {
                return CompletableFuture.failedFuture(e);
            }
        }
        if (moment == Moment.FIRST) {
            changes = found;
        }
        List<List<String>> back = new ArrayList<>();
        List<AgentChange> last = new ArrayList<>(found);
        Collections.reverse(last);
        last.stream()
                .flatMap(change -> change.back().stream())
                .map(SnmpWords::write)
                .forEach(back::add);
        return CompletableFuture.completedFuture(
                new Reading(
                        found.stream().flatMap(one -> one.differences().stream()).toList(),
                        found.stream().map(AgentChange::shown).toList(),
                        back,
                        false,
                        unsaved,
                        snapshot(rows),
                        text(rows),
                        findings(rows)));
    }

    private Reading.Findings findings(AgentRows rows) {
        DomainTable domains = new DomainTable(rows);
        return new Reading.Findings(
                intent.logins().flatMap(logins -> domains.checkUse(device.name(), logins.scheme())),
                domains.isVisible(),
                Optional.empty(),
                List.of());
    }

    /** Describes the tables for the configuration history. */
    private static String text(AgentRows rows) {
        List<String> text = new ArrayList<>();
        text.add("# Managed settings, read by SNMP");
        text.addAll(TrapTables.describe(rows));
        List<String> sections = List.of();
        for (ConfigurationLine line : SchemeTables.lines(rows)) {
            if (!line.sections().equals(sections)) {
                sections = line.sections();
                text.addAll(sections);
            }
            text.add(" " + line.text());
        }
        return String.join("\n", text);
    }

    private static ConfigurationSnapshot snapshot(AgentRows rows) {
        Set<ConfigurationLine> lines = new LinkedHashSet<>(TrapTables.lines(rows));
        lines.addAll(SchemeTables.lines(rows));
        return new ConfigurationSnapshot(lines, List.of());
    }

    @Override
    public CompletableFuture<Void> keepEarlier() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> change() {
        return setAll(changes.stream().flatMap(change -> change.sets().stream()).toList());
    }

    private CompletableFuture<Void> setAll(Collection<List<VariableBinding>> sets) {
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (List<VariableBinding> values : sets) {
            all =
                    all.thenCompose(done -> withoutNeedlessCreation(values))
                            .thenCompose(needed -> agents.set(device, needed))
                            .thenAccept(set -> {});
        }
        return all;
    }

    /** An agent refuses createAndGo for a row that exists (RFC 2579). */
    private CompletableFuture<List<VariableBinding>> withoutNeedlessCreation(
            List<VariableBinding> values) {
        Optional<OID> status = SchemeTables.createdAccountingRow(values);
        if (status.isEmpty()) {
            return CompletableFuture.completedFuture(values);
        }
        List<VariableBinding> columns =
                values.stream().filter(one -> !one.getOid().equals(status.get())).toList();
        return agents.get(device, List.of(status.get()))
                .thenApply(found -> found.get(0).isException() ? values : columns);
    }

    @Override
    public CompletableFuture<LoginAnswer> askForLogin(String user, String password, String server) {
        return CompletableFuture.completedFuture(LoginAnswer.NO_COMMAND);
    }

    @Override
    public void renewSecrets() {
        throw new IllegalStateException("only a test login shows that a secret is wrong");
    }

    /** SNMP has no sessions: each request, also the read after a change, is a new login. */
    @Override
    public CompletableFuture<Void> verifyLogin() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> keep() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletableFuture<Void> save() {
        List<List<VariableBinding>> lasting =
                changes.stream().map(AgentChange::keeps).filter(one -> !one.isEmpty()).toList();
        CompletableFuture<Void> kept = setAll(lasting);
        return intent.logins().isEmpty() ? kept : kept.thenCompose(done -> saveAll());
    }

    /** Orders an H3C device to save, and waits until it says that it has. */
    private CompletableFuture<Void> saveAll() {
        OID status = new OID(ORDERS).append(ORDER_STATUS);
        return agents.walk(device, status)
                .thenCompose(
                        orders -> {
                            int next =
                                    orders.stream()
                                                    .mapToInt(one -> one.getOid().last())
                                                    .max()
                                                    .orElse(0)
                                            + 1;
                            OID kind = new OID(ORDERS).append(ORDER_KIND).append(next);
                            return agents.set(
                                    device,
                                    List.of(
                                            new VariableBinding(kind, new Integer32(SAVE)),
                                            new VariableBinding(
                                                    new OID(status).append(next),
                                                    new Integer32(CREATE_AND_GO))));
                        })
                .thenCompose(ordered -> awaitSaved(LOOKS_FOR_SAVED));
    }

    private CompletableFuture<Void> awaitSaved(int looks) {
        return agents.get(device, List.of(CHANGED, SAVED))
                .thenCompose(
                        times -> {
                            if (isSaved(times)) {
                                return CompletableFuture.completedFuture(null);
                            }
                            if (looks == 0) {
                                return CompletableFuture.failedFuture(notSaved());
                            }
                            return CompletableFuture.supplyAsync(
                                            () -> looks - 1,
                                            CompletableFuture.delayedExecutor(
                                                    MILLIS_BETWEEN, TimeUnit.MILLISECONDS, then))
                                    .thenCompose(this::awaitSaved);
                        });
    }

    private static boolean isSaved(List<VariableBinding> times) {
        return times.stream().noneMatch(VariableBinding::isException)
                && times.get(1).getVariable().toLong() >= times.get(0).getVariable().toLong();
    }

    private DeviceTroubleException notSaved() {
        return DeviceTroubleException.of(
                Cause.NOT_SAVED,
                device.name() + " did not save its configuration: check whether its disk is full",
                "answer",
                "");
    }

    @Override
    public CompletableFuture<Void> takeBack(WayBack way) {
        changes = List.of();
        CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
        for (List<String> values : way.steps()) {
            all =
                    all.thenCompose(
                            done ->
                                    agents.set(device, SnmpWords.read(values))
                                            .<Void>thenApply(set -> null)
                                            .exceptionallyCompose(AgentVisit::unlessRefused));
        }
        return all;
    }

    /** A row that is gone cannot be taken away again; what counts is what is read afterwards. */
    private static CompletableFuture<Void> unlessRefused(Throwable why) {
        return Troubles.of(why).cause() == Cause.COMMAND_REFUSED
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(why);
    }

    @Override
    public void close() {
        // An agent has no connection that would be open between requests.
    }
}
