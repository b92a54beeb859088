package io.understudy.core.config.publish;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.core.config.publish.Publication.Command;
import io.understudy.core.config.publish.Publication.Dns;
import io.understudy.core.config.publish.Publication.Routed;
import io.understudy.core.config.service.HookKeys;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The keys of {@code publish}.
 *
 * @param nodes those of the group; empty if they were invalid
 */
public record PublishKeys(List<NodeName> nodes) {

    private static final int MAX_ADDRESSES = 8;
    private static final int MAX_SERVERS = 4;

    /** Leaves room for the prefix of the TXT record's name. */
    private static final int MAX_NAME_LENGTH = 240;

    private static final String LABEL = "[a-z0-9_][a-z0-9_-]{0,62}";

    private static final ValueType<String> DNS_NAME =
            ValueType.TEXT.to(PublishKeys::dnsName, Phrase.of("publish.write-name"), name -> name);

    private static final ValueType<Duration> TTL =
            ValueType.duration(Duration.ofSeconds(1), Duration.ofHours(1))
                    .checked(
                            (section, key, ttl) -> {
                                if (ttl.toMillisPart() != 0) {
                                    section.report(
                                            key,
                                            Phrase.of("is-plain", section.values().get(key)),
                                            Phrase.of("publish.write-seconds"));
                                }
                            });

    public ValueType<Publication> kind() {
        return ValueType.section("[publish](#publish)", this::publish, (section, all) -> {});
    }

    public Publication publish(Keys<Publication> keys) {
        ValueType<Routed> routed =
                ValueType.section("[routed](#routed)", PublishKeys::routed, (section, r) -> {});
        ValueType<Dns> dns = ValueType.section("[dns](#dns)", this::dns, PublishKeys::checkZone);
        ValueType<Command> hook =
                ValueType.section(
                        "[a publish hook](#a-publish-hook)", PublishKeys::hook, (section, h) -> {});
        return new Publication(
                keys.optional("routed", routed, Publication::routed)
                        .describe(
                                "addresses that a [routing daemon](../install/subnets.md#routed-address) announces"),
                keys.optional("dns", dns, Publication::dns)
                        .describe(
                                "a [name](../install/subnets.md#dns-record) that follows; needs `ports`"),
                keys.optional("hook", hook, Publication::hook)
                        .describe("[your program](../install/subnets.md#hook); needs `ports`"));
    }

    public static Routed routed(Keys<Routed> keys) {
        ValueType<List<IpAddress>> addresses =
                addresses(MAX_ADDRESSES, PublishKeys::hostRoute, "publish.write-routed");
        return new Routed(
                keys.or("addresses", addresses, List.of(), Routed::addresses)
                        .describe("-", "outside the nodes' subnets; `/32` or `/128` may follow"),
                keys.or(
                                "interface",
                                ValueType.matching(
                                        VirtualAddress.DEVICE,
                                        Phrase.of("publish.write-interface")),
                                "lo",
                                Routed::device)
                        .describe("carries them on both nodes"),
                keys.rare("check-bgp", ValueType.FLAG, true, Routed::checkBgp)
                        .describe("`false` unless BIRD or FRR announces them by BGP"));
    }

    public Dns dns(Keys<Dns> keys) {
        ValueType<List<IpAddress>> servers =
                addresses(MAX_SERVERS, IpAddress::parse, "publish.write-address");
        ValueType<Map<NodeName, List<IpAddress>>> targets =
                new ValueType<>(
                        "a list of addresses for each node",
                        (section, key) -> section.section(key).map(this::targets),
                        PublishKeys::written);
        return new Dns(
                keys.required("name", DNS_NAME, "nms.example.org", Dns::name)
                        .describe("its A and AAAA records are replaced"),
                keys.required("zone", DNS_NAME, "example.org", Dns::zone)
                        .describe("the zone that holds the name"),
                keys.or("servers", servers, List.of(), Dns::servers)
                        .describe("-", "the name servers that accept updates; each is updated"),
                keys.rare("port", ValueType.number(1, 65_535), 53, Dns::port)
                        .describe("their TCP port"),
                keys.required(
                                "key-file",
                                ValueType.ABSOLUTE_PATH,
                                "/etc/understudy/dns.key",
                                Dns::keyFile)
                        .describe("the TSIG key on both nodes, as `tsig-keygen` writes it"),
                keys.or("ttl", TTL, Duration.ofSeconds(10), Dns::ttl)
                        .describe("how long clients may keep the old address"),
                keys.rare("targets", targets, Map.of(), Dns::targets)
                        .describe(
                                "`node.address`",
                                "what the name resolves to while a node is active"));
    }

    public static Command hook(Keys<Command> keys) {
        return new Command(
                keys.or("run", HookKeys.RUN, List.of(), Command::run)
                        .describe(
                                "-", "gets `publish`, `check` or `withdraw` as its last argument"),
                keys.or("limit", HookKeys.LIMIT, Duration.ofSeconds(20), Command::limit)
                        .describe("timeout of each call"));
    }

    private static Optional<String> dnsName(String text) {
        return Optional.of(text.strip().toLowerCase(Locale.ROOT).replaceFirst("\\.$", ""))
                .filter(name -> name.length() <= MAX_NAME_LENGTH)
                .filter(name -> name.matches(LABEL + "(\\." + LABEL + ")*"));
    }

    private static void checkZone(Section section, Dns dns) {
        boolean inside = ("." + dns.name()).endsWith("." + dns.zone());
        if (!inside && section.isGood("name") && section.isGood("zone")) {
            section.report(
                    "name",
                    Phrase.of("publish.outside-zone", dns.name(), dns.zone()),
                    Phrase.of("publish.outside-zone.next"));
        }
    }

    private static Optional<IpAddress> hostRoute(String text) {
        return IpAddress.parse(text.replaceFirst("/[0-9]+$", ""))
                .filter(address -> !text.contains("/") || text.endsWith("/" + address.bits()));
    }

    /** A list of one or more different host addresses. */
    private static ValueType<List<IpAddress>> addresses(
            int most, Function<String, Optional<IpAddress>> parser, String hint) {
        return new ValueType<>(
                "a list of up to " + most + " IP addresses",
                (section, key) -> Optional.of(read(section, key, most, parser, Phrase.of(hint))),
                PublishKeys::written);
    }

    private static List<IpAddress> read(
            Section section,
            String key,
            int most,
            Function<String, Optional<IpAddress>> parser,
            Phrase hint) {
        int problems = section.problems().size();
        List<String> texts = ValueType.TEXTS.read(section, key).orElse(List.of());
        if (texts.size() > most) {
            section.report(
                    key, Phrase.of("names-number", texts.size()), Phrase.of("name-at-most", most));
            return List.of();
        }
        if (texts.isEmpty() && section.problems().size() == problems) {
            section.report(key, Phrase.of("missing"), hint);
        }
        List<IpAddress> addresses = new ArrayList<>();
        for (int i = 0; i < texts.size(); i++) {
            String field = key + "[" + i + "]";
            Optional<IpAddress> address =
                    parser.apply(texts.get(i).strip()).filter(IpAddress::isHost);
            if (address.isEmpty()) {
                section.report(field, Phrase.of("is", texts.get(i)), hint);
            } else if (addresses.contains(address.get())) {
                section.report(
                        field,
                        Phrase.of("plain-again", address.get()),
                        Phrase.of("name-address-once"));
            } else {
                addresses.add(address.get());
            }
        }
        return List.copyOf(addresses);
    }

    private Map<NodeName, List<IpAddress>> targets(Section section) {
        ValueType<List<IpAddress>> list =
                addresses(MAX_ADDRESSES, IpAddress::parse, "publish.write-address");
        Map<NodeName, List<IpAddress>> targets = new TreeMap<>();
        for (NodeName node : nodes) {
            if (section.has(node.value())) {
                targets.put(node, list.read(section, node.value()).orElseThrow());
            }
        }
        if (!nodes.isEmpty()) {
            section.end();
        }
        return targets;
    }

    private static Object written(Map<NodeName, List<IpAddress>> targets) {
        Map<String, Object> tree = new TreeMap<>();
        targets.forEach((node, addresses) -> tree.put(node.value(), written(addresses)));
        return tree;
    }

    private static Object written(List<IpAddress> addresses) {
        return addresses.stream().map(IpAddress::toString).toList();
    }
}
