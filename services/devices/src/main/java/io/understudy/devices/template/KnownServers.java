package io.understudy.devices.template;

import io.understudy.devices.intent.FactDifference.Subject;
import io.understudy.devices.intent.LoginIntent;
import io.understudy.devices.intent.TrapIntent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The servers and managers that a configuration has already. */
final class KnownServers {

    private final TemplateFile file;
    private final ConfigurationText configuration;
    private final Map<String, String> values;

    /** Lines that define a server, by its name; empty where lists say it all. */
    private final Map<String, Matcher> definitions = new LinkedHashMap<>();

    KnownServers(TemplateFile file, ConfigurationText configuration, Map<String, String> values) {
        this.file = file;
        this.configuration = configuration;
        this.values = values;
        if (file.definition() != null) {
            configuration
                    .findNamed(
                            Pattern.compile(file.definition().in()),
                            Pattern.compile(file.definition().line()))
                    .forEach(named -> definitions.put(named.name(), named.line()));
        }
    }

    /** A server in a list of the device. */
    record Entry(String address, String port, boolean isFirst, Matcher line) {

        boolean is(String other, int itsPort) {
            return address.equals(other) && port.equals(String.valueOf(itsPort));
        }

        /** Returns the line as a command. */
        String again() {
            return line.group().strip();
        }

        /** Returns what the line says, to write it in other words. */
        Map<String, String> values(Map<String, String> more) {
            Map<String, String> all = new HashMap<>(more);
            all.put("address", address);
            all.put("port", port);
            all.put("rest", orEmpty(line, "rest"));
            all.put("name", orEmpty(line, "name"));
            return all;
        }
    }

    /** Returns the lines of a section, or all if it is null. */
    Stream<Matcher> lines(String section, Pattern line) {
        return section == null
                ? configuration.find(line)
                : configuration.findBelow(head(section), line);
    }

    /** Returns the pattern of the line at which a section begins. */
    Pattern head(String section) {
        return head(section, file.ignoresCase());
    }

    private Pattern head(String section, boolean ignoreCase) {
        String line = file.sections().get(section).line();
        return DeviceTemplate.pattern(ignoreCase ? "(?i)" + line : line, values);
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

    /**
     * Returns the RADIUS servers of all ordered lists, in the order in which the device tries them.
     */
    List<String> loginOrder() {
        List<String> order = new ArrayList<>();
        for (TemplateFile.Servers list :
                Objects.requireNonNullElse(file.servers(), List.<TemplateFile.Servers>of())) {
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

    /** Returns the entries of a list in their order. */
    List<Entry> in(TemplateFile.Servers list, int wantedPort) {
        Pattern line = DeviceTemplate.pattern(list.line(), values);
        List<Entry> entries = new ArrayList<>();
        lines(list.section(), line)
                .forEach(
                        found -> {
                            // A name stands for what is defined under it.
                            Matcher place =
                                    has(line, "address")
                                            ? found
                                            : definitions.get(found.group("name"));
                            if (place != null) {
                                entries.add(
                                        new Entry(
                                                place.group("address"),
                                                port(list.subject(), place, wantedPort),
                                                !orEmpty(found, "first").isEmpty(),
                                                found));
                            }
                        });
        return entries;
    }

    /** A line without a port means the usual one; where lines never have one, any is right. */
    private static String port(Subject subject, Matcher place, int wanted) {
        if (!has(place.pattern(), "port")) {
            return String.valueOf(wanted);
        }
        int usual =
                subject == Subject.TRAP_RECEIVER
                        ? TrapIntent.USUAL_PORT
                        : subject == Subject.ACCOUNTING_SERVER
                                ? LoginIntent.USUAL_ACCOUNTING_PORT
                                : LoginIntent.USUAL_LOGIN_PORT;
        String port = orEmpty(place, "port");
        return port.isEmpty() ? String.valueOf(usual) : port;
    }

    /** Returns the name under which a server is defined. */
    Optional<String> nameOf(String address, int port) {
        return definitions.entrySet().stream()
                .filter(one -> address.equals(one.getValue().group("address")))
                .filter(one -> String.valueOf(port).equals(one.getValue().group("port")))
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

    private static String orEmpty(Matcher found, String group) {
        String value = has(found.pattern(), group) ? found.group(group) : null;
        return value == null ? "" : value;
    }

    private static boolean has(Pattern pattern, String group) {
        return pattern.pattern().contains("(?<" + group + ">");
    }
}
