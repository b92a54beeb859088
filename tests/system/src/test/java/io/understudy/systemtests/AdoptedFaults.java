package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.time.Duration;

/** Strikes an adopted database server while a client writes through the virtual IP address. */
final class AdoptedFaults {

    private static final Duration AIM = Duration.ofSeconds(2);

    private final GuidePair pair;
    private final BareHosts hosts;
    private final Server server;
    private WriteLoad load;
    private String active = ALPHA;

    /**
     * The server under test.
     *
     * @param unit the distribution's unit
     * @param program the name of its processes
     */
    record Server(
            String instance, String unit, String program, IncreasingWriter.Connector client) {}

    AdoptedFaults(GuidePair pair, Server server) {
        this.pair = pair;
        this.hosts = pair.hosts();
        this.server = server;
    }

    /** Runs every fault, and leaves alpha active. */
    void run() throws IOException {
        try (WriteLoad started = new WriteLoad(hosts, server.client())) {
            load = started;
            strike("switch outage", this::interruptNetwork);
            strike("switchover", this::move);
            strike("failback", this::move);
            strike("kill -9", () -> signal(active, "KILL"));
            strike("SIGSTOP", () -> signal(active, "STOP"));
            strike("cut link", this::cutLink);
            strike("power loss", this::losePower);
            strike("standby restart", () -> signal(Layout.other(active), "KILL"));
            strike("kill -9 after it", () -> signal(active, "KILL"));
            if (active.equals(BETA)) {
                strike("return", this::move);
            }
        }
    }

    private void strike(String name, Runnable fault) throws IOException {
        load.awaitWrites();
        long began = System.nanoTime();
        fault.run();
        load.awaitWrites();
        active = pair.awaitRedundancy();
        Duration outage = load.outageSince(began);
        Timing.record(server.program() + " write outage at " + name, outage, AIM);
        System.out.printf(
                "%s, %s: no write for %d ms%n", server.program(), name, outage.toMillis());
        load.assertNothingLost();
    }

    private void move() {
        String command = active.equals(ALPHA) ? "switchover " : "failback ";
        hosts.type(active, "understudy " + command + server.instance() + " --wait 90s");
    }

    /** The host has its own process namespace, so only its server is found. */
    private void signal(String host, String signal) {
        hosts.type(host, "kill -%s $(pidof %s) || true".formatted(signal, server.program()));
        // The status may show the standby in sync until the node has noticed.
        Await.pass(Duration.ofSeconds(1));
    }

    /** The database server, and Zabbix's systemd unit where it runs, are frozen and resume. */
    private void interruptNetwork() {
        String oldest = "pgrep -ox %s; pgrep -ox zabbix_server || true".formatted(server.program());
        String before = hosts.type(active, oldest);
        hosts.lab().dropAll();
        Await.pass(Duration.ofSeconds(5));
        hosts.lab().pass();
        load.awaitWrites();
        assertEquals(before, hosts.type(active, oldest));
    }

    private void cutLink() {
        hosts.lab().unplug(active);
        load.awaitWrites();
        hosts.lab().plug(active);
    }

    /** At the next boot, the distribution tries to start its server. */
    private void losePower() {
        hosts.lab().unplug(active);
        hosts.type(
                active,
                "systemctl kill --signal=KILL understudy-node; systemctl stop understudy-node");
        load.awaitWrites();
        hosts.type(
                active,
                "systemctl start %s; ! pidof %s".formatted(server.unit(), server.program()));
        hosts.lab().plug(active);
        hosts.type(active, "systemctl start understudy-node");
    }
}
