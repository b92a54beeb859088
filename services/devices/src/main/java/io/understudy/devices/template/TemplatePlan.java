package io.understudy.devices.template;

import io.understudy.devices.intent.DeviceIntent;
import io.understudy.devices.intent.FactDifference;
import io.understudy.devices.intent.FactDifference.Subject;
import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.intent.LoginIntent;
import io.understudy.devices.template.KnownServers.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The changes that one device needs, in the order in which they are safe: a new server is added
 * before the place of an old one is touched, and no old one is lost.
 */
final class TemplatePlan {

    private static final String OURS = "understudy-";
    private static final Predicate<String> HAS_SECRET = line -> line.contains("{secret}");

    private final TemplateFile file;
    private final DeviceIntent intent;
    private final ConfigurationText configuration;
    private final boolean secretsAreWrong;
    private final IntentValues values;
    private final KnownServers known;
    private final List<TemplateChange> changes = new ArrayList<>();

    TemplatePlan(
            TemplateFile file,
            DeviceIntent intent,
            ConfigurationText configuration,
            boolean secretsAreWrong) {
        this.file = file;
        this.intent = intent;
        this.configuration = configuration;
        this.secretsAreWrong = secretsAreWrong;
        values = new IntentValues(intent, file.versions());
        known = new KnownServers(file, configuration, values.all());
    }

    List<TemplateChange> changes() {
        if (file.servers() != null) {
            file.servers().forEach(this::compare);
        }
        if (file.settings() != null) {
            file.settings().forEach(this::compare);
        }
        return changes;
    }

    private void compare(TemplateFile.Servers list) {
        if (list.subject() == Subject.TRAP_RECEIVER) {
            intent.traps().ifPresent(traps -> compare(list, traps.managers(), traps.port()));
        } else {
            boolean accounting = list.subject() == Subject.ACCOUNTING_SERVER;
            intent.logins()
                    .ifPresent(
                            logins ->
                                    compare(
                                            list,
                                            logins.servers(),
                                            accounting
                                                    ? logins.accountingPort()
                                                    : logins.loginPort()));
        }
    }

    private void compare(TemplateFile.Servers list, List<String> wanted, int port) {
        List<Entry> there = known.in(list, port);
        boolean slots = list.first() != null;
        for (String address : wanted) {
            boolean missing = there.stream().noneMatch(entry -> entry.is(address, port));
            if (missing && !(slots && address.equals(wanted.get(0)))) {
                add(list, address, port);
            }
        }
        List<Entry> ours =
                there.stream()
                        .filter(entry -> wanted.stream().anyMatch(one -> entry.is(one, port)))
                        .toList();
        if (secretsAreWrong && !ours.isEmpty()) {
            if (list.isOfNames()) {
                ours.forEach(this::redefine);
            } else if (list.add().stream().anyMatch(HAS_SECRET)) {
                sendSecret(list, there, ours);
            }
        }
        if (slots) {
            putFirst(list, there, wanted, port);
        } else if (list.ordered() && !there.isEmpty() && !there.get(0).is(wanted.get(0), port)) {
            reorder(list, there, wanted.get(0), port);
        }
    }

    private void add(TemplateFile.Servers list, String address, int port) {
        Map<String, String> its = values.with(address, port);
        if (list.isOfNames()) {
            define(address, port, its);
        }
        change(
                new FactDifference(list.subject(), address + ":" + port, "", said(list)),
                list.section(),
                DeviceTemplate.fill(list.add(), its),
                DeviceTemplate.fill(list.remove(), its));
    }

    private static FactDifference wrongSecret(String place) {
        return new FactDifference(Subject.SECRET, place, HiddenWord.SHOWN, HiddenWord.SHOWN);
    }

    /** Tells the right secret where it stands in the list itself. */
    private void sendSecret(TemplateFile.Servers list, List<Entry> there, List<Entry> ours) {
        List<String> lines = new ArrayList<>();
        List<String> back = new ArrayList<>();
        for (Entry entry : ours) {
            Map<String, String> its = entry.values(values.all());
            if (entry.isFirst()) {
                lines.addAll(DeviceTemplate.fill(list.first(), its));
                back.add(entry.again());
            } else {
                lines.addAll(DeviceTemplate.fill(list.remove(), its));
                lines.addAll(DeviceTemplate.fill(list.add(), its));
            }
        }
        there.stream()
                .filter(entry -> !entry.isFirst())
                .forEach(entry -> back.addAll(moveToTheEnd(list, entry)));
        change(wrongSecret(ours.get(0).address()), list.section(), lines, back);
    }

    /** Tells the right secret where a server is defined. */
    private void redefine(Entry entry) {
        TemplateFile.Definition definition = file.definition();
        Map<String, String> its = entry.values(values.all());
        List<String> enter = DeviceTemplate.fill(definition.enter(), its);
        List<String> leave = DeviceTemplate.fill(definition.leave(), its);
        List<String> secret = definition.add().stream().filter(HAS_SECRET).toList();
        List<String> before = known.secretOf(its.get("name"));
        changes.add(
                new TemplateChange(
                        Optional.of(wrongSecret(entry.address())),
                        new ConfigurationBlock(enter, DeviceTemplate.fill(secret, its), leave),
                        new ConfigurationBlock(
                                enter,
                                before.isEmpty()
                                        ? DeviceTemplate.fill(definition.removeSecret(), its)
                                        : before,
                                leave)));
    }

    private static String said(TemplateFile.Servers list) {
        return list.subject() == Subject.TRAP_RECEIVER ? "traps" : "asked";
    }

    /**
     * Puts a server into the place that is asked first; the one that was there stays in the list.
     */
    private void putFirst(
            TemplateFile.Servers list, List<Entry> there, List<String> wanted, int port) {
        String address = wanted.get(0);
        Optional<Entry> before = there.stream().filter(Entry::isFirst).findFirst();
        if (before.isPresent() && before.get().is(address, port)) {
            return;
        }
        Map<String, String> its = values.with(address, port);
        List<String> lines = new ArrayList<>();
        List<String> back = new ArrayList<>();
        Optional<Entry> second = there.stream().filter(one -> one.is(address, port)).findFirst();
        if (second.isPresent()) {
            lines.addAll(DeviceTemplate.fill(list.remove(), its));
        }
        lines.addAll(DeviceTemplate.fill(list.first(), its));
        if (before.isPresent()) {
            Map<String, String> old = before.get().values(its);
            lines.addAll(DeviceTemplate.fill(list.keep(), old));
            back.addAll(DeviceTemplate.fill(list.remove(), old));
            back.add(before.get().again());
        } else {
            back.addAll(DeviceTemplate.fill(list.removeFirst(), its));
        }
        if (second.isPresent()) {
            back.add(second.get().again());
            // Their order is the order in which they are asked.
            there.stream()
                    .skip(there.indexOf(second.get()) + 1L)
                    .filter(entry -> !entry.isFirst())
                    .forEach(entry -> back.addAll(moveToTheEnd(list, entry)));
        }
        FactDifference difference =
                before.isPresent()
                        ? new FactDifference(
                                Subject.FIRST_SERVER,
                                address + ":" + port,
                                before.get().address(),
                                address)
                        : new FactDifference(list.subject(), address + ":" + port, "", said(list));
        change(difference, list.section(), lines, back);
    }

    /**
     * Moves what stands before a server behind it, one at a time, so that others are always there.
     */
    private void reorder(TemplateFile.Servers list, List<Entry> there, String first, int port) {
        List<String> lines = new ArrayList<>();
        for (Entry entry : there) {
            if (entry.is(first, port)) {
                break;
            }
            lines.addAll(moveToTheEnd(list, entry));
        }
        List<String> back =
                there.stream().flatMap(entry -> moveToTheEnd(list, entry).stream()).toList();
        change(
                new FactDifference(
                        Subject.FIRST_SERVER, first + ":" + port, there.get(0).address(), first),
                list.section(),
                lines,
                back);
    }

    private static List<String> moveToTheEnd(TemplateFile.Servers list, Entry entry) {
        List<String> lines =
                new ArrayList<>(DeviceTemplate.fill(list.remove(), entry.values(Map.of())));
        lines.add(entry.again());
        return lines;
    }

    /** Finds the name under which a server is defined; defines it if there is none. */
    private void define(String address, int port, Map<String, String> its) {
        Optional<String> name = known.nameOf(address, port);
        // The name of another port would take that server's place, and its way back remove it.
        String ours = port == LoginIntent.USUAL_LOGIN_PORT ? address : address + "-" + port;
        its.put("name", name.orElseGet(() -> known.unusedName(OURS + ours)));
        if (name.isEmpty()) {
            changes.add(
                    new TemplateChange(
                            Optional.empty(),
                            new ConfigurationBlock(
                                    DeviceTemplate.fill(file.definition().enter(), its),
                                    DeviceTemplate.fill(file.definition().add(), its),
                                    DeviceTemplate.fill(file.definition().leave(), its)),
                            ConfigurationBlock.of(
                                    DeviceTemplate.fill(file.definition().remove(), its))));
        }
    }

    private void compare(TemplateFile.Setting setting) {
        boolean ofTraps = setting.subject() == Subject.TRAPS;
        if (ofTraps ? intent.traps().isEmpty() : intent.logins().isEmpty()) {
            return;
        }
        Optional<String> found =
                known.lines(setting.section(), Pattern.compile(setting.line()))
                        .map(one -> one.group("value"))
                        .findFirst();
        String now = found.orElse(setting.usual());
        String wanted = DeviceTemplate.fill(setting.wanted(), values.all());
        if (now.equals(wanted)) {
            return;
        }
        String place = ofTraps ? "" : intent.logins().get().scheme();
        change(
                new FactDifference(setting.subject(), place, now, wanted),
                setting.section(),
                DeviceTemplate.fill(setting.set(), Map.of("value", wanted)),
                found.isPresent()
                        ? DeviceTemplate.fill(setting.set(), Map.of("value", found.get()))
                        : DeviceTemplate.fill(setting.unset(), Map.of("value", wanted)));
    }

    private void change(
            FactDifference difference, String section, List<String> lines, List<String> back) {
        if (section == null) {
            changes.add(
                    new TemplateChange(
                            Optional.of(difference),
                            ConfigurationBlock.of(lines),
                            ConfigurationBlock.of(back)));
            return;
        }
        TemplateFile.Section view = file.sections().get(section);
        List<String> enter = DeviceTemplate.fill(view.enter(), values.all());
        List<String> leave = DeviceTemplate.fill(view.leave(), values.all());
        // A section that this push makes goes as a whole.
        ConfigurationBlock way =
                configuration.has(known.head(section))
                        ? new ConfigurationBlock(enter, back, leave)
                        : ConfigurationBlock.of(DeviceTemplate.fill(view.remove(), values.all()));
        changes.add(
                new TemplateChange(
                        Optional.of(difference), new ConfigurationBlock(enter, lines, leave), way));
    }
}
