package io.understudy.core.config.groupfile;

import io.understudy.core.config.address.ConfiguredAddress;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.core.node.NodeName;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads and validates {@code addresses} of an instance. */
record AddressReader(List<NodeName> nodes, ValidationContext context) {

    ValueType<List<String>> kind() {
        return new ValueType<>("a list of addresses", this::read, addresses -> addresses);
    }

    private Optional<List<String>> read(Section section, String list) {
        List<String> texts = ValueType.TEXTS.read(section, list).orElse(List.of());
        Set<IpAddress> seen = new HashSet<>();
        List<String> addresses = new ArrayList<>();
        for (int i = 0; i < texts.size(); i++) {
            String key = list + "[" + i + "]";
            Optional<ConfiguredAddress> address = ConfiguredAddress.parse(texts.get(i));
            if (address.isEmpty()) {
                section.report(key, Phrase.of("is", texts.get(i)), mend(texts.get(i)));
                continue;
            }
            IpAddress bare = address.get().address();
            if (!seen.add(bare)) {
                section.report(key, Phrase.of("plain-again", bare), Phrase.of("name-address-once"));
            }
            check(section, key, address.get());
            addresses.add(address.get().toString());
        }
        return Optional.of(addresses);
    }

    private static Phrase mend(String text) {
        return ConfiguredAddress.isRest(text)
                ? Phrase.of("quote-address")
                : Phrase.of("write-address");
    }

    private void check(Section section, String key, ConfiguredAddress virtual) {
        for (NodeName node : virtual.devices().keySet()) {
            if (!nodes.contains(node)) {
                section.report(
                        key,
                        Phrase.of("interface-of-other", node),
                        Phrase.of("name-interface", nodes));
            }
        }
        virtual.whyNoHost()
                .ifPresent(why -> section.report(key, why, Phrase.of("choose-free-address")));
        for (Member member : context.members()) {
            if (IpAddress.parse(member.address()).equals(Optional.of(virtual.address()))) {
                section.report(
                        key,
                        Phrase.of("own-address-of", virtual.address(), member.name()),
                        Phrase.of("choose-moving-address"));
            }
        }
        for (NodeName node : nodes) {
            Optional<IpAddress> own = context.addressOf(node);
            // Other networks are checked against the hosts' interfaces. Every host has loopback,
            // though, and nodes on loopback must stay off their host's real networks.
            if (context.isOutsideSubnet(node, virtual)
                    && (isLoopback(own.orElseThrow()) || isLoopback(virtual.address()))) {
                section.report(
                        key,
                        Phrase.of("not-in-subnet", virtual, node, own.get()),
                        Phrase.of("choose-in-subnet-with-prefix"));
            }
        }
    }

    private static boolean isLoopback(IpAddress address) {
        return !address.isV6() && address.bytes()[0] == 127;
    }
}
