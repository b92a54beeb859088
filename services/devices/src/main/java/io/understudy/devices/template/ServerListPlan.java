package io.understudy.devices.template;

import static io.understudy.devices.template.Placeholders.fill;

import io.understudy.devices.intent.FactDifference;
import io.understudy.devices.intent.FactDifference.Subject;
import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.template.TemplateFile.Form;
import io.understudy.devices.template.TemplateFile.Servers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Plans the changes to one list of servers, in a safe order: a new server is added before the place
 * of an old one is touched, and no old one is lost.
 */
final class ServerListPlan {

    private final WantedList wanted;
    private final Servers list;
    private final String vrf;

    /** For our entries that have none; empty unless the device sets the source per server. */
    private final String source;

    private final IntentValues values;
    private final KnownServers known;
    private final ServerDefinitions definitions;
    private final ChangeList changes;
    private final List<ServerEntry> there;

    /** The list as the device will have it after the changes planned so far. */
    private final List<Position> order = new ArrayList<>();

    /** An entry, with the commands that move it behind all others of its weight. */
    private record Position(String address, boolean isOurs, int weight, List<String> move) {}

    ServerListPlan(
            WantedList wanted,
            String vrf,
            String source,
            IntentValues values,
            KnownServers known,
            ServerDefinitions definitions,
            ChangeList changes) {
        this.wanted = wanted;
        this.vrf = vrf;
        this.source = source;
        this.values = values;
        this.known = known;
        this.definitions = definitions;
        this.changes = changes;
        list = wanted.list();
        there = known.in(list, wanted.port());
        there.forEach(
                entry ->
                        order.add(
                                new Position(
                                        entry.address(),
                                        isOurs(entry),
                                        entry.weight(),
                                        moveToTheEnd(entry))));
    }

    /** Plans the changes. The entries of a built-in group are never removed, so never moved. */
    void plan(boolean secretsAreWrong, boolean builtIn) {
        boolean hasPrimary = list.first() != null;
        for (String address : wanted.addresses()) {
            Optional<ServerEntry> entry = find(address);
            if (entry.isPresent()) {
                complete(entry.get());
            } else if (!hasPrimary || !address.equals(preferred())) {
                add(address);
            }
        }
        addMissingSources(builtIn);
        if (secretsAreWrong) {
            renewSecrets(builtIn);
        }
        if (hasPrimary) {
            makePrimary();
        } else if (list.ordered() && !builtIn) {
            reorder();
        }
    }

    /** Returns the server that an ordered list asks first, if it is not one of ours. */
    Optional<String> foreignFirst() {
        return there.stream()
                .findFirst()
                .filter(entry -> list.ordered() && !isOurs(entry))
                .map(entry -> entry.address() + ":" + entry.port());
    }

    private String preferred() {
        return wanted.addresses().get(0);
    }

    private Optional<ServerEntry> find(String address) {
        return there.stream().filter(entry -> entry.is(address, wanted.port(), vrf)).findFirst();
    }

    private boolean isOurs(ServerEntry entry) {
        return wanted.addresses().contains(entry.address())
                && entry.is(entry.address(), wanted.port(), vrf);
    }

    /** Returns the values for one of our servers; {@code vrf} is empty if the section gives it. */
    private Map<String, String> valuesOf(String address) {
        Map<String, String> its = values.with(address, wanted.port());
        its.put("vrf", vrf.equals(known.sectionVrf(list)) ? "" : vrf);
        its.put("source", find(address).map(this::sourceOf).orElse(source));
        its.putAll(list.valuesAt(wanted.addresses().indexOf(address)));
        return its;
    }

    /** Returns the values with which one of our entries is entered again. */
    private Map<String, String> valuesOf(ServerEntry entry) {
        Map<String, String> its = entry.values(values.all());
        its.put("source", sourceOf(entry));
        return its;
    }

    private String sourceOf(ServerEntry entry) {
        return entry.group("source").isEmpty() ? source : entry.group("source");
    }

    private boolean lacksSource(ServerEntry entry) {
        return isOurs(entry)
                && !source.isEmpty()
                && Placeholders.hasGroup(entry.form().line(), "source")
                && entry.group("source").isEmpty();
    }

    private FactDifference missingSource(String address) {
        return new FactDifference(
                list.subject(), place(address), address, address + " source " + source);
    }

    /** Without the source, requests would come from an address that may not be a RADIUS client. */
    private void addMissingSources(boolean inPlace) {
        List<ServerEntry> lacking = there.stream().filter(this::lacksSource).toList();
        if (!lacking.isEmpty()) {
            rewrite(missingSource(lacking.get(0).address()), lacking, inPlace);
        }
        if (list.sourceLine() == null || source.isEmpty()) {
            return;
        }
        for (String address : wanted.addresses()) {
            if (known.separateSource(list, address).isEmpty()) {
                Map<String, String> its = valuesOf(address);
                changes.add(
                        find(address).isPresent() ? missingSource(address) : null,
                        null,
                        fill(list.sourceLine().add(), its),
                        fill(list.sourceLine().remove(), its));
            }
        }
    }

    private Map<String, String> hostValuesOf(String address) {
        Map<String, String> its = valuesOf(address);
        its.put("vrf", vrf);
        return its;
    }

    private String place(String address) {
        return address + ":" + wanted.port();
    }

    private FactDifference missing(String address) {
        String what = wanted.isOf(Subject.TRAP_RECEIVER) ? "traps" : "asked";
        return new FactDifference(list.subject(), place(address), "", what);
    }

    /** An entry without its global line is not asked. */
    private void complete(ServerEntry entry) {
        addHostIfMissing(missing(entry.address()), entry.form(), entry.address());
    }

    private void addHostIfMissing(FactDifference difference, Form form, String address) {
        if (form.host() != null && definitions.host(wanted, form, address, vrf).isEmpty()) {
            definitions.addHost(difference, wanted, form, hostValuesOf(address));
        }
    }

    private void add(String address) {
        Form form = known.formFor(list, there, wanted.addresses());
        Map<String, String> its = valuesOf(address);
        if (form.isOfNames()) {
            definitions.define(address, wanted.port(), its);
        }
        addHostIfMissing(null, form, address);
        List<ServerEntry> displaced = displacedBy(address);
        List<String> back = new ArrayList<>(fill(form.remove(), its));
        displaced.forEach(entry -> back.add(entry.command()));
        changes.add(difference(address, displaced), list.section(), fill(form.add(), its), back);
        append(address, form, its);
    }

    /** Returns the lines that adding or removing our entry may overwrite or delete. */
    private List<ServerEntry> displacedBy(String address) {
        return known.others(list, wanted.port()).stream()
                .filter(entry -> entry.address().equals(address) && entry.vrf().equals(vrf))
                .toList();
    }

    /** A receiver that gets traps in another version differs, but is not missing. */
    private FactDifference difference(String address, List<ServerEntry> displaced) {
        Map<String, String> all = values.all();
        return displaced.stream()
                .filter(entry -> entry.is(address, wanted.port(), vrf))
                .filter(entry -> entry.group("community").equals(all.get("community")))
                .map(entry -> entry.group("version").isEmpty() ? "v1" : entry.group("version"))
                .map(
                        now ->
                                new FactDifference(
                                        list.subject(), place(address), now, all.get("version")))
                .findFirst()
                .orElseGet(() -> missing(address));
    }

    /** Records that one of our servers was entered anew, and returns the commands for that. */
    private List<String> append(String address, Form form, Map<String, String> its) {
        List<String> move = new ArrayList<>(fill(form.remove(), its));
        move.addAll(fill(form.add(), its));
        order.removeIf(one -> one.isOurs() && one.address().equals(address));
        order.add(new Position(address, true, ServerEntry.weightIn(its), move));
        order.sort(Comparator.comparingInt(Position::weight).reversed());
        return move;
    }

    /** Returns the commands that replace one of our entries by what a new one would be. */
    private List<String> enterAnew(ServerEntry entry) {
        Map<String, String> its = valuesOf(entry);
        List<String> lines = new ArrayList<>(fill(entry.form().remove(), its));
        its.putAll(list.valuesAt(wanted.addresses().indexOf(entry.address())));
        lines.addAll(fill(entry.form().add(), its));
        append(entry.address(), entry.form(), its);
        return lines;
    }

    private static FactDifference wrongSecret(ServerEntry entry) {
        return new FactDifference(
                Subject.SECRET, entry.address(), HiddenWord.SHOWN, HiddenWord.SHOWN);
    }

    private void renewSecrets(boolean inPlace) {
        List<ServerEntry> inline = new ArrayList<>();
        for (ServerEntry entry : there.stream().filter(this::isOurs).toList()) {
            Form form = entry.form();
            if (form.isOfNames()) {
                definitions.redefine(wrongSecret(entry), entry.values(values.all()));
            } else if (form.add().stream().anyMatch(Form::hasSecret)) {
                inline.add(entry);
            } else if (form.host() != null
                    && form.host().add().stream().anyMatch(Form::hasSecret)) {
                definitions
                        .host(wanted, form, entry.address(), vrf)
                        .ifPresent(
                                host ->
                                        definitions.replaceHost(
                                                wrongSecret(entry),
                                                form,
                                                host,
                                                hostValuesOf(entry.address())));
            }
        }
        if (!inline.isEmpty()) {
            rewrite(wrongSecret(inline.get(0)), inline, inPlace);
        }
    }

    /** Enters our entries again, with the wanted secret and source. */
    private void rewrite(FactDifference difference, List<ServerEntry> ours, boolean inPlace) {
        List<String> lines = new ArrayList<>();
        List<String> back = new ArrayList<>();
        for (ServerEntry entry : ours) {
            if (entry.isFirst() || inPlace) {
                lines.addAll(fill(inPlace ? entry.form().add() : list.first(), valuesOf(entry)));
                back.add(entry.command());
            } else {
                lines.addAll(enterAnew(entry));
            }
        }
        if (!inPlace) {
            back.addAll(restoreOrder(there));
        }
        changes.add(difference, list.section(), lines, back);
    }

    /** Makes the preferred server the primary one; the one that was there stays in the list. */
    private void makePrimary() {
        String address = preferred();
        Optional<ServerEntry> before = there.stream().filter(ServerEntry::isFirst).findFirst();
        if (before.isPresent() && before.get().is(address, wanted.port(), vrf)) {
            return;
        }
        Map<String, String> its = valuesOf(address);
        List<String> lines = new ArrayList<>();
        List<String> back = new ArrayList<>();
        Optional<ServerEntry> secondary = find(address);
        secondary.ifPresent(entry -> lines.addAll(fill(list.remove(), entry.values(its))));
        lines.addAll(fill(list.first(), its));
        if (before.isPresent()) {
            Map<String, String> old = before.get().values(its);
            lines.addAll(
                    lacksSource(before.get())
                            ? fill(list.add(), valuesOf(before.get()))
                            : fill(list.keep(), old));
            back.addAll(fill(list.remove(), old));
            back.add(before.get().command());
        } else {
            back.addAll(fill(list.removeFirst(), its));
        }
        if (secondary.isPresent()) {
            back.add(secondary.get().command());
            back.addAll(
                    restoreOrder(there.subList(there.indexOf(secondary.get()) + 1, there.size())));
        }
        if (before.isPresent() && secondary.isEmpty()) {
            changes.add(missing(address), list.section(), List.of(), List.of());
        }
        changes.add(
                before.map(this::otherFirst).orElseGet(() -> missing(address)),
                list.section(),
                lines,
                back);
    }

    private FactDifference otherFirst(ServerEntry first) {
        return new FactDifference(
                Subject.FIRST_SERVER, place(preferred()), first.address(), preferred());
    }

    /** Moves the entries before the preferred server behind it, one at a time. */
    private void reorder() {
        if (there.isEmpty() || isPreferred(order.get(0))) {
            return;
        }
        List<String> lines = new ArrayList<>();
        find(preferred())
                .filter(entry -> entry.weight() < order.get(0).weight())
                .ifPresent(entry -> lines.addAll(enterAnew(entry)));
        order.stream().takeWhile(one -> !isPreferred(one)).forEach(one -> lines.addAll(one.move()));
        ServerEntry first = there.get(0);
        changes.add(
                first.is(preferred(), wanted.port(), vrf) ? null : otherFirst(first),
                list.section(),
                lines,
                restoreOrder(there));
    }

    private boolean isPreferred(Position position) {
        return position.isOurs() && position.address().equals(preferred());
    }

    /** Enters entries again in their order, which is the order in which the device asks them. */
    private List<String> restoreOrder(List<ServerEntry> entries) {
        return entries.stream()
                .filter(entry -> !entry.isFirst())
                .flatMap(entry -> moveToTheEnd(entry).stream())
                .toList();
    }

    private List<String> moveToTheEnd(ServerEntry entry) {
        List<String> lines =
                new ArrayList<>(fill(entry.form().remove(), entry.values(values.all())));
        lines.add(entry.command());
        return lines;
    }
}
