package io.understudy.systemtests.lab;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A switch without any address: bridges in a namespace of their own, to which hosts are plugged.
 * What is between two hosts is filtered here, so that the hosts notice nothing but silence.
 */
public final class Switch {

    private static final String TABLE = "lab";

    private final Namespace namespace;
    private final Set<String> rules = new LinkedHashSet<>();

    /**
     * @param name of its namespace
     */
    Switch(String name) {
        namespace = Namespace.make(name);
    }

    /** Makes a network. */
    void bridge(String name) {
        namespace.ip("link add " + name + " type bridge");
        namespace.ip("link set " + name + " up");
    }

    /** Plugs a host in: {@code device} there, {@code port} here. */
    void plug(Namespace host, String device, String bridge, String port) {
        Tool.run(
                "ip link add "
                        + device
                        + " netns "
                        + host.name()
                        + " type veth peer name "
                        + port
                        + " netns "
                        + namespace.name());
        namespace.ip("link set " + port + " master " + bridge);
        namespace.ip("link set " + port + " up");
    }

    /**
     * Joins two bridges by a link of 10 Mbit/s that delays and loses frames in both directions.
     *
     * @param directory gets the link's socket and log
     */
    void joinSlowly(String one, String other, Duration delay, double lossPercent, Path directory) {
        for (String bridge : List.of(one, other)) {
            namespace.ip("tuntap add mode tap name t-" + bridge);
            namespace.ip("link set t-" + bridge + " master " + bridge + " up");
        }
        // Not every kernel has netem. The link runs ahead of other work, to keep its timing.
        String script =
                """
                exec </dev/null >"$1.log" 2>&1
                nice -n -15 vde_switch --daemon --hub --tap t-%s --sock "$1"
                setsid -f sh -c 'sleep infinity |
                    nice -n -15 wirefilter -v "$0":tap://t-%s -d %d -l %s -b 1250000 -c 250000' "$1"
                """
                        .formatted(one, other, delay.toMillis(), lossPercent);
        String socket = directory.resolve("link-" + one).toString();
        Tool.run(
                "",
                List.of(
                        "ip",
                        "netns",
                        "exec",
                        namespace.name(),
                        "sh",
                        "-ec",
                        script,
                        "sh",
                        socket));
    }

    /** Removes a cable with the host's device. */
    void removePort(String port) {
        namespace.ip("link delete " + port);
    }

    /** As if the cable were drawn: both ends see it. */
    void down(String port) {
        namespace.ip("link set " + port + " down");
    }

    /** Puts the cable back. */
    void up(String port) {
        namespace.ip("link set " + port + " up");
    }

    /** What comes from {@code port} goes nowhere. */
    void mute(String port) {
        filter("iifname \"" + port + "\" drop");
    }

    /** Nothing goes to {@code port}. */
    void deafen(String port) {
        filter("oifname \"" + port + "\" drop");
    }

    /** Nothing goes between two ports. */
    void separate(String one, String other) {
        block(one, other);
        block(other, one);
    }

    /** Nothing goes from one port to the other. */
    void block(String from, String to) {
        filter("iifname \"" + from + "\" oifname \"" + to + "\" drop");
    }

    /** Puts a port into another network, without a loss of the link. */
    void move(String port, String bridge) {
        namespace.ip("link set " + port + " master " + bridge);
    }

    /** Only ARP goes between two ports. */
    void firewall(String one, String other) {
        String ports = "{ \"" + one + "\", \"" + other + "\" }";
        filter("iifname " + ports + " oifname " + ports + " ether type != arp drop");
    }

    /** Returns the shell command for {@link #down}. */
    String downCommand(String port) {
        return "ip -n " + namespace.name() + " link set " + port + " down";
    }

    /** Nothing is forwarded, while all links stay up. */
    void dropAll() {
        filter("drop");
    }

    /** Frames are lost at random. */
    void lose(int percent) {
        filter("numgen random mod 100 < " + percent + " drop");
    }

    private void filter(String rule) {
        rules.add(rule);
        load();
    }

    /** Nothing is filtered any more. */
    void pass() {
        rules.clear();
        load();
    }

    private void load() {
        String all =
                "table bridge "
                        + TABLE
                        + "\ndelete table bridge "
                        + TABLE
                        + "\ntable bridge "
                        + TABLE
                        + " {\n chain between {\n  type filter hook forward priority 0;\n  "
                        + String.join("\n  ", rules)
                        + "\n }\n}\n";
        Tool.run(all, List.of("ip", "netns", "exec", namespace.name(), "nft", "-f", "-"));
    }

    /** Ends it. */
    void remove() {
        namespace.remove();
    }
}
