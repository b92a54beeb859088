package io.understudy.cli.setup;

import io.understudy.cli.Console;
import io.understudy.cluster.neighbour.RoundTrip;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.timing.LinkClass;
import java.time.Duration;
import java.util.Comparator;
import java.util.Locale;

/** Measures the round trips to the other members, and proposes timers for the slowest. */
record LinkAdvice(Console console, NodeConfiguration node) {

    private record Link(NodeConfiguration.Member member, Duration roundTrip) {}

    /** Prints nothing if no member answers. */
    void print() {
        node.members().stream()
                .filter(member -> !member.name().equals(node.name()))
                .flatMap(
                        member ->
                                RoundTrip.to(member.address(), node.peerPort())
                                        .map(time -> new Link(member, time))
                                        .stream())
                .max(Comparator.comparing(Link::roundTrip))
                .ifPresent(this::print);
    }

    private void print(Link link) {
        String key =
                switch (LinkClass.of(link.roundTrip())) {
                    case LAN -> "link.lan";
                    case WAN -> "link.wan";
                    case TOO_SLOW -> "link.too-slow";
                };
        String millis = String.format(Locale.ROOT, "%.1f", link.roundTrip().toNanos() / 1e6);
        console.say(key, link.member().name(), millis);
    }
}
