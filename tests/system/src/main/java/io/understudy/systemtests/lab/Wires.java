package io.understudy.systemtests.lab;

import io.understudy.systemtests.Await;
import io.understudy.systemtests.Host;
import io.understudy.systemtests.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The hosts of a lab and their cables: two nodes, a witness and a client on one switch, the nodes
 * also on a second network of their own. What can be done to cables and to whole hosts is here.
 */
public final class Wires {

    /** The host of who uses what the nodes offer. */
    public static final String CLIENT = "client";

    /** The router of a lab for two servers. */
    public static final String GATEWAY = "gateway";

    /** Its address. */
    public static final String GATEWAY_ADDRESS = "10.77.0.254";

    /** The device of the network that clients see, where no host has one of another name. */
    public static final String DEVICE = "eth0";

    /** The backup node's host may call that device so, as another make of server does. */
    static final String OTHER_DEVICE = "ens192";

    /** The device of the nodes' own network. */
    static final String DIRECT = "eth1";

    /** The first three numbers of all hosts' addresses. */
    static final String NETWORK = "10.77.0";

    /** The first three numbers of the nodes' addresses on their own network. */
    static final String DIRECT_NETWORK = "10.78.0";

    private static final String TWIN = "twin";

    private static final List<String> HOSTS =
            List.of(Layout.ALPHA, Layout.BETA, Layout.WITNESS, CLIENT);

    private final Map<String, Namespace> hosts = new LinkedHashMap<>();
    private final Switch network = new Switch("switch");
    private final String backupDevice;
    private boolean sites;

    /** Hosts that all call their devices alike. */
    public Wires() {
        this(DEVICE);
    }

    /** Hosts of which the backup node's has its own name for the network that clients see. */
    public Wires(String backupDevice) {
        this.backupDevice = backupDevice;
    }

    /** Returns what a host calls the device of the network that clients see. */
    String device(String host) {
        return host.equals(Layout.BETA) ? backupDevice : DEVICE;
    }

    /** Returns a host's address on the network that clients see. */
    public static String address(String host) {
        return NETWORK + "." + (HOSTS.indexOf(host) + 1);
    }

    /** Plugs everything in. What is made stays until {@link #remove}, also if this throws. */
    public void connect() {
        network.bridge("net");
        network.bridge("direct");
        for (int i = 0; i < HOSTS.size(); i++) {
            String name = HOSTS.get(i);
            Namespace host = Namespace.make(name);
            hosts.put(name, host);
            String device = device(name);
            network.plug(host, device, "net", port(name));
            address(host, device, address(name) + "/24", "fd00:77::" + (i + 1) + "/64");
            if (!name.equals(CLIENT)) {
                repeatSoon(host, device, address(name));
            }
            if (Layout.NODES.contains(name)) {
                network.plug(host, DIRECT, "direct", direct(name));
                String four = DIRECT_NETWORK + "." + (i + 1) + "/24";
                address(host, DIRECT, four, "fd00:78::" + (i + 1) + "/64");
            }
        }
    }

    /** Adds a router, which becomes the default gateway of both nodes. */
    public void addGateway() {
        Namespace router = Namespace.make(GATEWAY);
        hosts.put(GATEWAY, router);
        network.plug(router, DEVICE, "net", port(GATEWAY));
        address(router, DEVICE, GATEWAY_ADDRESS + "/24", "fd00:77::254/64");
        Layout.NODES.forEach(node -> host(node).ip("route add default via " + GATEWAY_ADDRESS));
    }

    /**
     * Splits the switch like a stack. The node's half has a router with the gateway's IP and MAC
     * addresses, and an empty neighbour table. Returns what ends the split.
     */
    Runnable splitSwitch(String node) {
        if (!hosts.containsKey(TWIN)) {
            Namespace twin = Namespace.make(TWIN);
            hosts.put(TWIN, twin);
            network.bridge(TWIN + "-half");
            network.plug(twin, DEVICE, TWIN + "-half", port(TWIN));
            address(twin, DEVICE, GATEWAY_ADDRESS + "/24", "fd00:77::254/64");
            Await.until(
                    "the second router has its link-local address",
                    Duration.ofSeconds(10),
                    () -> twin.ip("address show tentative").isBlank());
        }
        hosts.get(TWIN).ip("neighbour flush all");
        network.move(port(node), TWIN + "-half");
        return () -> network.move(port(node), "net");
    }

    /** Returns a member's address after {@link #connectSites}. */
    public static String siteAddress(String member) {
        return site(member) + ".1";
    }

    private static String site(String member) {
        return "10.77." + (HOSTS.indexOf(member) + 1);
    }

    /**
     * In place of {@link #connect}: puts each member into a subnet of its own, behind one router.
     * Any two members are {@code roundTrip} apart and lose 1 % each way. The client is beside the
     * router.
     */
    void connectSites(Duration roundTrip, Path directory) {
        Namespace router = Namespace.make(GATEWAY);
        hosts.put(GATEWAY, router);
        router.run(() -> set("/proc/sys/net/ipv4/ip_forward", "1"));
        for (String name : HOSTS) {
            Namespace host = Namespace.make(name);
            hosts.put(name, host);
            boolean client = name.equals(CLIENT);
            String near = "r-" + name;
            String far = client ? near : "h-" + name;
            network.bridge(near);
            if (!client) {
                network.bridge(far);
                network.joinSlowly(far, near, roundTrip.dividedBy(4), 0.5, directory);
            }
            String gateway = client ? GATEWAY_ADDRESS : site(name) + ".254";
            network.plug(router, "to-" + name, near, "g-" + name);
            router.ip("address add " + gateway + "/24 dev to-" + name);
            router.ip("link set to-" + name + " up");
            network.plug(host, device(name), far, port(name));
            String own = client ? address(name) : siteAddress(name);
            host.ip("address add " + own + "/24 dev " + device(name));
            host.ip("link set " + device(name) + " up");
            host.ip("route add default via " + gateway);
        }
        sites = true;
    }

    /** Replaces a node's network stack by one without addresses, routes and firewall rules. */
    void resetNetwork(String node) {
        String hardwareAddress = hardwareAddress(node);
        ports(node).forEach(network::removePort);
        hosts.get(node).remove();
        Namespace host = Namespace.make(node);
        hosts.put(node, host);
        network.plug(host, device(node), "net", port(node));
        if (Layout.NODES.contains(node)) {
            network.plug(host, DIRECT, "direct", direct(node));
        }
        host.ip("link set " + device(node) + " address " + hardwareAddress);
    }

    /** Returns the MAC address of a host on the network that clients see. */
    String hardwareAddress(String host) {
        return host(host).ip("-brief link show dev " + device(host)).strip().split(" +", -1)[2];
    }

    /** Drops IP between the nodes, as a firewall does. ARP still passes. */
    void firewall() {
        network.firewall(port(Layout.ALPHA), port(Layout.BETA));
    }

    /** Returns the shell command that pulls a host's main cable. */
    String unplugCommand(String host) {
        return network.downCommand(port(host));
    }

    private static void address(Namespace host, String device, String four, String six) {
        // The same in every lab, so that a copy of a host finds its gateway and peer unchanged.
        Object[] bytes = Stream.of(four.split("[./]")).limit(4).map(Integer::valueOf).toArray();
        host.ip("link set " + device + " address 02:00:%02x:%02x:%02x:%02x".formatted(bytes));
        host.ip("address add " + four + " dev " + device);
        host.ip("address add " + six + " dev " + device + " nodad");
        host.ip("link set " + device + " up");
    }

    /** As docs/operate/network.md has it for networks that lose frames. */
    private static void repeatSoon(Namespace host, String device, String own) {
        host.ip(
                "route change "
                        + NETWORK
                        + ".0/24 dev "
                        + device
                        + " proto kernel scope link src "
                        + own
                        + " rto_min 40ms congctl cubic");
        host.run(() -> set("/proc/sys/net/ipv4/tcp_thin_linear_timeouts", "1"));
    }

    /** Where the host does not let its settings be changed, only LOSS suffers, and says so. */
    private static void set(String setting, String value) {
        try {
            Files.writeString(Path.of(setting), value);
        } catch (IOException e) {
            System.getLogger(Wires.class.getName())
                    .log(System.Logger.Level.WARNING, "LOSS may move the instance: {0}", e);
        }
    }

    private static String port(String host) {
        return "p-" + host;
    }

    private static String direct(String host) {
        return "d-" + host;
    }

    private List<String> ports(String host) {
        return Layout.NODES.contains(host) && !sites
                ? List.of(port(host), direct(host))
                : List.of(port(host));
    }

    /** Returns a member's host or the client's. */
    public Namespace host(String name) {
        return hosts.get(name);
    }

    /** Draws all cables of a host. */
    public void unplug(String host) {
        ports(host).forEach(network::down);
    }

    /** Puts all cables of a host back. */
    public void plug(String host) {
        ports(host).forEach(network::up);
    }

    /** What a host sends is lost. */
    public void mute(String host) {
        ports(host).forEach(network::mute);
    }

    /** A host receives nothing. */
    void deafen(String host) {
        ports(host).forEach(network::deafen);
    }

    /** Nothing passes between the two nodes; both see all others. */
    void separateNodes() {
        separateMain();
        separateDirect();
    }

    /** Nothing passes between the two nodes by the network that the others are on. */
    void separateMain() {
        network.separate(port(Layout.ALPHA), port(Layout.BETA));
    }

    /** What a node sends to the other one on the main network is lost. */
    void separateOneWay(String from) {
        network.block(port(from), port(Layout.other(from)));
    }

    /** Nothing passes by the nodes' own network. */
    void separateDirect() {
        network.separate(direct(Layout.ALPHA), direct(Layout.BETA));
    }

    /** Draws a host's cable to the switch; a node's to the other one stays. */
    void unplugMain(String host) {
        network.down(port(host));
    }

    /** Frames between all hosts are lost at random. */
    void lose(int percent) {
        network.lose(percent);
    }

    void dropAll() {
        network.dropAll();
    }

    /** Everything passes again between hosts that are plugged in. */
    public void pass() {
        network.pass();
    }

    /** Nothing is lost any more, every cable is in, every process goes on. */
    public void heal() {
        pass();
        hosts.keySet().forEach(this::plug);
        hosts.keySet().forEach(this::thaw);
    }

    /** Stops every process of a host. */
    void freeze(String host) {
        Host.signal("STOP", hosts.get(host).processes());
    }

    /** Lets them go on. */
    void thaw(String host) {
        Host.signal("CONT", hosts.get(host).processes());
    }

    /**
     * Ends what runs on the hosts and removes them.
     *
     * @return what still ran, in words; empty: nothing did
     */
    public List<String> remove() {
        List<String> left = new ArrayList<>();
        for (Namespace host : hosts.values()) {
            long[] running = host.processes();
            if (running.length > 0) {
                left.add(running.length + " processes were left on " + host.name());
            }
            host.remove();
        }
        hosts.clear();
        network.remove();
        return left;
    }
}
