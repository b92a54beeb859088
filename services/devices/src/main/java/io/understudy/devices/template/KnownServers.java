package io.understudy.devices.template;

import io.understudy.devices.intent.FactDifference.Subject;
import io.understudy.devices.intent.LoginIntent;
import io.understudy.devices.intent.TrapIntent;
import io.understudy.devices.template.TemplateFile.Form;
import io.understudy.devices.template.TemplateFile.Servers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The servers and managers that a configuration has already. */
final class KnownServers {

    private final TemplateFile file;
    private final ConfigurationText configuration;
    private final Map<String, String> values;

    /** What the definition of a server says, by its name; empty where lists say it all. */
    private final Map<String, Map<String, String>> definitions = new LinkedHashMap<>();

    KnownServers(TemplateFile file, ConfigurationText configuration, Map<String, String> values) {
        this.file = file;
        this.configuration = configuration;
        this.values = values;
        if (file.definition() != null) {
            String line = file.definition().line();
            configuration
                    .findNamed(Pattern.compile(file.definition().in()), Pattern.compile(line))
                    .forEach(
                            named ->
                                    definitions.put(
                                            named.name(), Placeholders.groups(line, named.line())));
        }
    }

    /** Returns the lines of a section, or all if it is null. */
    private List<String> lines(String section) {
        return section == null ? configuration.lines() : configuration.below(head(section));
    }

    /** Returns the matching lines of a section, or of the whole configuration if it is null. */
    Stream<Matcher> lines(String section, Pattern line) {
        return lines(section).stream().map(line::matcher).filter(Matcher::matches);
    }

    boolean hasSection(String section) {
        return configuration.has(head(section));
    }

    private Pattern head(String section) {
        return head(section, file.ignoresCase());
    }

    private Pattern head(String section, boolean ignoreCase) {
        String line = file.sections().get(section).line();
        return Placeholders.pattern(ignoreCase ? "(?i)" + line : line, values);
    }

    /** Returns the first line of a section that the device has only in another case. */
    Optional<String> sectionInOtherCase() {
        return Stream.ofNullable(file.sections())
                .flatMap(sections -> sections.keySet().stream())
                .filter(section -> file.sections().get(section).line().contains("{scheme}"))
                .filter(section -> !configuration.has(head(section, false)))
                .flatMap(section -> configuration.find(head(section, true)))
                .map(found -> found.group().strip())
                .findFirst();
    }

    /** Returns the scheme's name in the case in which the heading of its section has it. */
    String schemeAsPrinted(String section) {
        String scheme = values.getOrDefault("scheme", "");
        Pattern name = Pattern.compile("(?i)(?<!\\S)" + Pattern.quote(scheme) + "$");
        return configuration
                .find(head(section))
                .flatMap(heading -> name.matcher(heading.group()).results())
                .map(MatchResult::group)
                .findFirst()
                .orElse(scheme);
    }

    /** Returns the VRF that the section of a list gives its servers; empty if it gives none. */
    String sectionVrf(Servers list) {
        return file.sectionVrf(list)
                .flatMap(vrf -> lines(list.section(), Pattern.compile(vrf.line())).findFirst())
                .map(found -> file.vrfName(found.group("vrf")))
                .orElse("");
    }

    /**
     * Returns the RADIUS servers of all ordered lists, in the order in which the device tries them.
     */
    List<String> loginOrder() {
        List<String> order = new ArrayList<>();
        for (Servers list : file.lists(values.get("scheme"))) {
            if (list.subject().isOfLogins() && (list.ordered() || list.first() != null)) {
                in(list, 0).stream()
                        .sorted(Comparator.comparing(entry -> !entry.isFirst()))
                        .map(entry -> list.subject() + " " + entry.address() + ":" + entry.port())
                        .forEach(order::add);
            }
        }
        return order;
    }

    /** Returns a name for a new server that does not replace the definition of another. */
    String unusedName(String wanted) {
        String name = wanted;
        for (int i = 2; definitions.keySet().stream().anyMatch(name::equalsIgnoreCase); i++) {
            name = wanted + "_" + i;
        }
        return name;
    }

    /** Returns whether a list has no line at all, not even one that names an undefined server. */
    boolean isEmpty(Servers list) {
        return list.forms().stream()
                .map(form -> Placeholders.pattern(form.line(), values))
                .allMatch(line -> lines(list.section(), line).findAny().isEmpty());
    }

    /** Returns the entries of a list, of every spelling, in their order. */
    List<ServerEntry> in(Servers list, int wantedPort) {
        return read(list, list.section(), list.forms(), wantedPort);
    }

    /** Returns the lines of a list that the template's {@code other} pattern matches. */
    List<ServerEntry> others(Servers list, int wantedPort) {
        return list.other() == null
                ? List.of()
                : read(list, list.section(), List.of(list.formOf(list.other())), wantedPort);
    }

    /** Returns the source in a server's line of its own; empty if there is none. */
    String separateSource(Servers list, String address) {
        return Stream.ofNullable(list.sourceLine())
                .flatMap(
                        source ->
                                configuration.find(
                                        Placeholders.pattern(
                                                source.line(), Map.of("address", address))))
                .map(found -> found.group("source"))
                .findFirst()
                .orElse("");
    }

    /** Returns the global lines that entries of a spelling depend on. */
    List<ServerEntry> hosts(Servers list, Form form, int wantedPort) {
        Form host = new Form(form.host().line(), null, null, form.defaults(), null, null, null);
        return read(list, null, List.of(host), wantedPort);
    }

    private List<ServerEntry> read(Servers list, String section, List<Form> forms, int wantedPort) {
        String inherited = section == null ? "" : sectionVrf(list);
        List<Pattern> patterns =
                forms.stream().map(form -> Placeholders.pattern(form.line(), values)).toList();
        List<ServerEntry> entries = new ArrayList<>();
        for (String line : lines(section)) {
            for (int i = 0; i < forms.size(); i++) {
                Matcher match = patterns.get(i).matcher(line);
                if (match.matches()) {
                    entry(list.subject(), forms.get(i), match, inherited, wantedPort)
                            .ifPresent(entries::add);
                    break;
                }
            }
        }
        entries.sort(Comparator.comparingInt(ServerEntry::weight).reversed());
        return entries;
    }

    private Optional<ServerEntry> entry(
            Subject subject, Form form, Matcher line, String sectionVrf, int wantedPort) {
        List<String> patterns = new ArrayList<>(List.of(form.line()));
        Map<String, String> groups = new HashMap<>(Placeholders.groups(form.line(), line));
        if (!groups.containsKey("address")) {
            // A name stands for what is defined under it.
            Map<String, String> defined = definitions.get(groups.get("name"));
            if (defined == null) {
                return Optional.empty();
            }
            patterns.add(file.definition().line());
            groups.putAll(defined);
        }
        for (String further : TemplateFile.orNone(form.with())) {
            patterns.add(further);
            Map<String, String> its = new HashMap<>(values);
            its.putAll(groups);
            configuration
                    .find(Placeholders.pattern(further, its))
                    .findFirst()
                    .ifPresent(found -> groups.putAll(Placeholders.groups(further, found)));
        }
        Map<String, String> defaults = form.defaults() == null ? Map.of() : form.defaults();
        patterns.stream()
                .flatMap(pattern -> Placeholders.groupNames(pattern).stream())
                .forEach(name -> groups.putIfAbsent(name, defaults.getOrDefault(name, "")));
        String own = groups.getOrDefault("vrf", "");
        return Optional.of(
                new ServerEntry(
                        groups.get("address"),
                        port(subject, groups.get("port"), wantedPort),
                        own.isEmpty() ? sectionVrf : file.vrfName(own),
                        form,
                        groups,
                        line.group().strip()));
    }

    /** A line without a port means the usual one; where lines never have one, any is right. */
    private static String port(Subject subject, String printed, int wanted) {
        if (printed == null) {
            return String.valueOf(wanted);
        }
        int usual =
                subject == Subject.TRAP_RECEIVER
                        ? TrapIntent.USUAL_PORT
                        : subject == Subject.ACCOUNTING_SERVER
                                ? LoginIntent.USUAL_ACCOUNTING_PORT
                                : LoginIntent.USUAL_LOGIN_PORT;
        return printed.isEmpty() ? String.valueOf(usual) : printed;
    }

    /** Returns the name under which a server is defined. */
    Optional<String> nameOf(String address, int port) {
        return definitions.entrySet().stream()
                .filter(one -> address.equals(one.getValue().get("address")))
                .filter(one -> String.valueOf(port).equals(one.getValue().get("port")))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns the line with the secret of a defined server, as a command; empty if it has none. */
    List<String> secretOf(String name) {
        return configuration
                .findNamed(
                        Pattern.compile(file.definition().in()),
                        Pattern.compile(file.definition().secret()))
                .filter(one -> one.name().equals(name))
                .map(one -> one.line().group().strip())
                .toList();
    }

    /** Returns the spelling for new entries: that of the list's entries, or of the device. */
    Form formFor(Servers list, List<ServerEntry> entries, List<String> ours) {
        return entries.stream()
                .min(Comparator.comparing(entry -> !ours.contains(entry.address())))
                .map(ServerEntry::form)
                .or(
                        () ->
                                TemplateFile.orNone(list.also()).stream()
                                        .filter(form -> form.when() != null)
                                        .filter(
                                                form ->
                                                        configuration.has(
                                                                Pattern.compile(form.when())))
                                        .findFirst())
                .orElseGet(() -> list.forms().get(0));
    }
}
