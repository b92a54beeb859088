package io.understudy.cli.freeradius;

import io.understudy.cli.Console;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the {@code client} sections of a {@code clients.conf}. */
final class ClientsFile {

    private static final Pattern SETTING = Pattern.compile("([\\w.-]+)\\s*:?=");
    private static final Pattern SECTION =
            Pattern.compile("([\\w.-]+)(?:\\s+(?:[\"']([^\"']*)[\"']|([^\\s{]+)))?\\s*\\{");
    private static final Pattern VARIABLE = Pattern.compile("\\$(ENV)?\\{\\.*([^}]*)}");

    private record Section(
            ConfigLine line, String kind, String name, Map<String, String> settings) {

        /** Returns the first of these settings that is present, or an empty string. */
        String get(String... keys) {
            return Stream.of(keys)
                    .map(settings::get)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse("");
        }
    }

    private final Console console;
    private final SiteBuilder site;
    private final Map<String, String> globals = new HashMap<>();
    private final Deque<Section> open = new ArrayDeque<>();

    ClientsFile(Console console, SiteBuilder site) {
        this.console = console;
        this.site = site;
    }

    void read(Path file) {
        ConfigFiles.forEachLine(console, file, this::parse);
        if (!open.isEmpty()) {
            throw open.peek().line().expected("}");
        }
    }

    private void parse(ConfigLine line) {
        while (line.hasMore()) {
            Optional<Matcher> setting = line.take(SETTING);
            if (setting.isPresent()) {
                (open.isEmpty() ? globals : open.peek().settings())
                        .putIfAbsent(setting.get().group(1), value(line));
                line.skip(",");
            } else if (!open.isEmpty() && line.skip("}")) {
                Section section = open.pop();
                if (section.kind().equals("client")) {
                    add(section);
                }
            } else {
                Matcher header =
                        line.take(SECTION)
                                .orElseThrow(
                                        () ->
                                                line.expected(
                                                        open.isEmpty()
                                                                ? "client NAME {"
                                                                : "NAME = VALUE"));
                String name =
                        Objects.toString(header.group(2), Objects.toString(header.group(3), ""));
                open.push(new Section(line, header.group(1), name, new HashMap<>()));
            }
        }
    }

    private String value(ConfigLine line) {
        if (!line.hasMore()) {
            return "";
        }
        return line.isAt("'")
                ? line.value()
                : VARIABLE.matcher(line.value())
                        .replaceAll(
                                variable ->
                                        Matcher.quoteReplacement(
                                                lookUp(variable)
                                                        .orElseThrow(
                                                                () ->
                                                                        line.failure(
                                                                                "migrate.variable",
                                                                                variable
                                                                                        .group()))));
    }

    private Optional<String> lookUp(MatchResult variable) {
        Stream<Map<String, String>> scopes =
                variable.group(1) != null
                        ? Stream.of(console.environment())
                        : Stream.concat(open.stream().map(Section::settings), Stream.of(globals));
        return scopes.map(scope -> scope.get(variable.group(2)))
                .filter(Objects::nonNull)
                .findFirst();
    }

    private void add(Section client) {
        String source = client.line().source();
        if (client.get("proto").matches("tcp|tls") || !client.get("dynamic_clients").isEmpty()) {
            site.findings().add(Findings.Effect.LOSS, source, client.name(), "client-kind");
            return;
        }
        if (client.get("secret").isEmpty()) {
            throw client.line().expected("secret = VALUE");
        }
        String signed =
                switch (client.get("require_message_authenticator").toLowerCase(Locale.ROOT)) {
                    case "yes", "true", "on" -> "yes";
                    case "no", "false", "off" -> "no";
                    default -> "";
                };
        site.addClient(
                new SourceClient(
                        source,
                        address(client),
                        client.settings().getOrDefault("shortname", client.name()),
                        client.get("nas_type", "nastype"),
                        client.get("secret"),
                        signed,
                        "",
                        open.isEmpty() ? client.get("virtual_server") : open.peek().name()));
    }

    /** Files from FreeRADIUS 2 have the address as the section's name, or a separate netmask. */
    private static String address(Section client) {
        String address = client.get("ipaddr", "ipv4addr", "ipv6addr").replaceAll("[\\[\\]]", "");
        if (address.equals("::") || client.get("ipv6addr").equals("*")) {
            return "::/0";
        }
        return (address.isEmpty() ? client.name() : address)
                + (client.get("netmask").isEmpty() ? "" : "/" + client.get("netmask"));
    }
}
