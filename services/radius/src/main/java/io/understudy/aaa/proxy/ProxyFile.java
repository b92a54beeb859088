package io.understudy.aaa.proxy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.proxy.ProxySettings.Route;
import io.understudy.aaa.proxy.ProxySettings.Server;
import io.understudy.aaa.radsec.RadSecSettings;
import io.understudy.text.TextDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Reads and validates the YAML file with realms and home servers; see
 * docs/services/radius/proxy.md.
 */
public final class ProxyFile {

    private static final int MAX_DOMAIN = 252;

    private final Path file;
    private final boolean radSec;

    private ProxyFile(Path file, boolean radSec) {
        this.file = file;
        this.radSec = radSec;
    }

    /**
     * @param ownRealms the value of radius.realms; these are local too
     * @param radSec whether certificates for RadSec are configured
     * @throws IllegalArgumentException if the file is unreadable or wrong; the message says where
     */
    public static ProxySettings read(Path file, Set<String> ownRealms, boolean radSec) {
        try {
            JsonNode root = WrittenYaml.read(text(file));
            return new ProxyFile(file, radSec).settings(new Section("the file", root), ownRealms);
        } catch (JsonProcessingException e) {
            int line = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
            throw new IllegalArgumentException(
                    "%s: invalid YAML or a repeated key near line %d; a realm with * needs quotes"
                            .formatted(file, line),
                    e);
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }

    private static String text(Path file) {
        try {
            return TextDecoder.strict(Files.readAllBytes(file))
                    .orElseThrow(() -> new IllegalArgumentException("save " + file + " as UTF-8"));
        } catch (IOException e) {
            throw new IllegalArgumentException(file + " is missing or unreadable", e);
        }
    }

    private ProxySettings settings(Section root, Set<String> ownRealms) {
        root.allow("local-realms", "operator-name", "servers", "realms");
        Set<String> local = new HashSet<>(ownRealms);
        for (String realm : root.list("local-realms")) {
            root.require(ProxySettings.isRealm(realm), "needs local-realms like [example.edu]");
            local.add(realm.toLowerCase(Locale.ROOT));
        }
        Map<String, Server> servers = new HashMap<>();
        root.children("servers").forEach(section -> servers.put(section.name(), server(section)));
        Map<String, Route> routes = new HashMap<>();
        Set<String> federationHosts = new HashSet<>();
        for (Section section : root.children("realms")) {
            Route route = route(section, servers);
            section.require(
                    !local.contains(route.realm()), "is also a local realm: remove one of the two");
            section.require(routes.put(route.realm(), route) == null, "is listed twice");
            if (isFederation(section)) {
                route.servers().forEach(server -> federationHosts.add(server.host()));
            }
        }
        Optional<String> operator = root.text("operator-name");
        root.require(
                operator.stream()
                        .allMatch(
                                name ->
                                        ProxySettings.isRealm(name)
                                                && name.getBytes(StandardCharsets.UTF_8).length
                                                        <= MAX_DOMAIN),
                "needs an operator-name like example.edu");
        return new ProxySettings(
                Map.copyOf(routes), Set.copyOf(local), operator, Set.copyOf(federationHosts));
    }

    private static boolean isFederation(Section realm) {
        return realm.flag("federation", realm.name().equals("*"));
    }

    private Server server(Section section) {
        boolean tls = section.flag("radsec", false);
        if (tls) {
            section.allow("host", "port", "radsec", "certificate-name", "timeout-seconds");
            section.require(
                    radSec,
                    "uses RadSec: set radsec.certificate-file, radsec.certificate-key-file and radsec.authority-file");
        } else {
            section.allow(
                    "host",
                    "port",
                    "acct-port",
                    "radsec",
                    "secret-file",
                    "timeout-seconds",
                    "require-message-authenticator");
        }
        String host = section.text("host").orElse("");
        section.require(
                ProxySettings.isRealm(host) || AddressRange.address(host).length > 0,
                "needs a host: a name or an address, without a port");
        String secret =
                tls
                        ? RadSecSettings.SECRET
                        : section.text("secret-file")
                                .map(name -> text(file.resolveSibling(name)).strip())
                                .orElse("");
        section.require(
                !secret.isEmpty(),
                "needs a secret-file that holds the shared secret, or radsec: true");
        int port = section.number("port", tls ? 2083 : 1812, 65_535);
        return new Server(
                section.name(),
                host,
                port,
                tls ? port : section.number("acct-port", port + 1, 65_535),
                secret.getBytes(StandardCharsets.UTF_8),
                tls ? Optional.of(section.text("certificate-name").orElse(host)) : Optional.empty(),
                Duration.ofSeconds(section.number("timeout-seconds", 4, 60)),
                section.flag("require-message-authenticator", false),
                new AtomicBoolean());
    }

    private Route route(Section section, Map<String, Server> servers) {
        section.allow(
                "servers",
                "strip-realm",
                "group",
                "trust-replies",
                "federation",
                "accounting",
                "request-attributes");
        String realm = section.name().toLowerCase(Locale.ROOT);
        section.require(
                realm.equals("*") || ProxySettings.isRealm(realm.replaceFirst("^\\*\\.", "")),
                "is not a realm: write example.org, \"*.example.org\" or \"*\"");
        List<String> names = section.list("servers");
        section.require(
                !names.isEmpty() && servers.keySet().containsAll(names),
                "needs servers from " + new TreeSet<>(servers.keySet()));
        boolean federation = isFederation(section);
        return new Route(
                realm,
                names.stream().distinct().map(servers::get).toList(),
                section.flag("strip-realm", false),
                section.text("group"),
                section.flag("trust-replies", false),
                section.flag("accounting", !federation),
                filter(section, federation));
    }

    private static Optional<RequestFilter> filter(Section section, boolean federation) {
        boolean listed = section.node().has("request-attributes");
        if (!listed && !federation) {
            return Optional.empty();
        }
        List<Dictionary.Entry> entries = new ArrayList<>();
        for (String name : listed ? section.list("request-attributes") : RequestFilter.FEDERATION) {
            Optional<Dictionary.Entry> entry = Dictionary.named(name);
            section.require(
                    entry.isPresent(),
                    "has the unknown attribute "
                            + name
                            + " in request-attributes; correct it, or give its number, like Attr-26.9.1");
            entries.add(entry.orElseThrow());
        }
        return Optional.of(new RequestFilter(List.copyOf(entries)));
    }

    /** A YAML mapping, with its name for error messages. */
    private record Section(String name, JsonNode node) {

        void require(boolean condition, String problem) {
            if (!condition) {
                throw new IllegalArgumentException(name + " " + problem);
            }
        }

        void allow(String... keys) {
            List<String> known = List.of(keys);
            node.fieldNames()
                    .forEachRemaining(
                            key ->
                                    require(
                                            known.contains(key),
                                            "has the unknown key " + key + "; use " + known));
        }

        List<Section> children(String key) {
            require(node.path(key).isObject(), "needs " + key + ", each under its name");
            return node.get(key).properties().stream()
                    .map(child -> new Section(child.getKey(), child.getValue()))
                    .toList();
        }

        Optional<String> text(String key) {
            require(
                    !node.path(key).isContainerNode() && !node.path(key).isNull(),
                    "needs one value for " + key);
            return Optional.ofNullable(node.get(key)).map(JsonNode::asText);
        }

        List<String> list(String key) {
            if (!node.path(key).isArray()) {
                return text(key).stream().toList();
            }
            List<String> values = new ArrayList<>();
            node.get(key).forEach(value -> values.add(value.asText()));
            return values;
        }

        boolean flag(String key, boolean fallback) {
            Optional<Boolean> flag = WrittenYaml.flag(node.path(key).asText());
            require(!node.has(key) || flag.isPresent(), "needs true or false for " + key);
            return flag.orElse(fallback);
        }

        int number(String key, int fallback, int max) {
            int number = text(key).map(WrittenYaml::number).orElse(fallback);
            require(
                    number >= 1 && number <= max,
                    "needs a number from 1 to " + max + " for " + key);
            return number;
        }
    }
}
