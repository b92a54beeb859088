package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.WITNESS;

import io.understudy.systemtests.lab.Wires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** The faults of {@link FaultCampaignIT}. Each returns what ends it. */
enum CampaignFault {
    KILL_APP_SERVER((site, host, random) -> kill(site, host, QuickStart.APP_SERVER)),
    KILL_LAUNCHER((site, host, random) -> kill(site, host, "cli.Main node --config")),
    KILL_DATABASE((site, host, random) -> kill(site, host, "bin/postgres -D")),
    KILL_RADIUS((site, host, random) -> kill(site, host, "cli.Main radius --config")),
    POWER_LOSS(
            (site, host, random) -> {
                site.server(host).losePower();
                return site.server(host)::powerOn;
            }),
    REBOOT(
            (site, host, random) -> {
                site.server(host).reboot();
                return () -> {};
            }),
    RESTART(
            (site, host, random) -> {
                site.tryOn(host, "systemctl restart --no-block " + unit(host));
                return () -> {};
            }),
    CUT_CABLE(
            (site, host, random) -> {
                site.lab().unplug(host);
                return () -> site.lab().plug(host);
            }),
    FIREWALL(
            (site, host, random) -> {
                site.lab().firewall();
                return site.lab()::pass;
            }),
    SEPARATE_NODES(
            (site, host, random) -> {
                site.lab().separateNodes();
                return site.lab()::pass;
            }),
    ONE_WAY(
            (site, host, random) -> {
                site.lab().separateOneWay(host);
                return site.lab()::pass;
            }),
    OWN_FIREWALL((site, host, random) -> site.lab().closeFirewall(host)::run),
    SPLIT_SWITCH((site, host, random) -> site.lab().splitSwitch(host)::run),
    GATEWAY_REBOOT(
            (site, host, random) -> {
                site.lab().unplug(Wires.GATEWAY);
                site.lab().run(Wires.GATEWAY, "ip", "neighbour", "flush", "all");
                return () -> site.lab().plug(Wires.GATEWAY);
            }),
    PAUSE(
            (site, host, random) -> {
                site.tryOn(host, "systemctl kill --signal=STOP " + unit(host));
                return () -> site.tryOn(host, "systemctl kill --signal=CONT " + unit(host));
            }),
    FULL_DISK(
            (site, host, random) -> {
                site.server(host).dataDisk().fill();
                return site.server(host).dataDisk()::empty;
            }),
    HUNG_DISK(
            (site, host, random) -> {
                site.server(host).dataDisk().freeze();
                return site.server(host).dataDisk()::thawIfFrozen;
            }),
    CLOCK_STEP(
            (site, host, random) -> {
                site.stepClock(
                        host,
                        List.of(-86_400, -3_600, -90, 90, 3_600, 86_400).get(random.nextInt(6)));
                return () -> site.stepClock(host, 0);
            }),
    /** It fails while another fault keeps the database away, like the following. */
    DATABASE_MAINTENANCE(
            (site, host, random) -> {
                String statement =
                        List.of(
                                        "VACUUM FULL writes",
                                        "REINDEX TABLE radcheck",
                                        "VACUUM ANALYZE radacct",
                                        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = user AND pid <> pg_backend_pid()")
                                .get(random.nextInt(4));
                site.tryOn(host, "timeout 60 understudy db shell radius -c '" + statement + "'");
                return () -> {};
            }),
    SWITCHOVER(
            (site, host, random) -> {
                String instance = CampaignSite.INSTANCES.get(random.nextInt(2));
                site.tryOn(host, "understudy switchover " + instance + " --wait 1s");
                return () -> {};
            }),
    REVERT_SNAPSHOT(CampaignFault::revertSnapshot),
    RESTART_ON_STANDBY(
            (site, host, random) -> {
                site.tryOn(host, "systemctl restart " + CampaignNotes.INSTANCE);
                Await.pass(Duration.ofSeconds(1));
                site.notes().assertNotServedBy(host);
                return () -> {};
            }),
    CPU_SATURATION(CampaignFault::saturateCpu),
    /** The host that it hits boots first. */
    POWER_LOSS_OF_BOTH(
            (site, host, random) -> {
                // At once, or the second host would take over while the first one's disks are cut.
                Layout.NODES.forEach(site.lab()::unplug);
                Layout.NODES.forEach(node -> site.server(node).system().kill());
                for (String node : Layout.NODES) {
                    site.server(node).losePower();
                }
                return () -> {
                    site.server(host).powerOn();
                    site.server(Layout.other(host)).powerOn();
                };
            });

    /** The kernel shares the CPU between sessions. The unit ends by itself. */
    private static final String BUSY =
            "systemd-run --collect --unit=busy --property=RuntimeMaxSec=30"
                    + " sh -c \"seq %1$d | xargs -P %1$d -n 1 setsid -w sh -c 'while :; do :; done'\"";

    /** Ends a fault. */
    interface Repair {
        void run() throws IOException;
    }

    private interface Injection {
        Repair begin(CampaignSite site, String host, Random random) throws IOException;
    }

    private final Injection injection;

    CampaignFault(Injection injection) {
        this.injection = injection;
    }

    Repair begin(CampaignSite site, String host, Random random) throws IOException {
        return injection.begin(site, host, random);
    }

    /** Returns whether it can hit that member now. */
    boolean canHit(CampaignSite site, CampaignSite.Roles roles, String host) {
        if (host.equals(WITNESS)) {
            return appliesToWitness();
        }
        return switch (this) {
            case SPLIT_SWITCH, GATEWAY_REBOOT -> !site.members().contains(WITNESS);
            case RESTART_ON_STANDBY -> !host.equals(roles.notesActive());
            default -> true;
        };
    }

    /**
     * Returns whether no second fault may overlap it. The manual has the other node running while
     * one is set back, and the lab's switch splits in one place.
     */
    boolean comesAlone() {
        return this == REVERT_SNAPSHOT || this == POWER_LOSS_OF_BOTH || this == SPLIT_SWITCH;
    }

    private boolean appliesToWitness() {
        return Set.of(
                        POWER_LOSS,
                        REBOOT,
                        RESTART,
                        CUT_CABLE,
                        PAUSE,
                        FULL_DISK,
                        HUNG_DISK,
                        CLOCK_STEP)
                .contains(this);
    }

    private static String unit(String host) {
        return host.equals(WITNESS) ? "understudy-witness" : "understudy-node";
    }

    /** Goes back to a snapshot of some seconds ago, or to that of an earlier trial. */
    private static Repair revertSnapshot(CampaignSite site, String host, Random random)
            throws IOException {
        Path snapshot = site.hosts().directory().resolve("snapshot-" + host);
        if (random.nextBoolean() || !Files.exists(snapshot)) {
            site.server(host).snapshot(snapshot);
            // The pause for the copy may have caused a failover.
            Await.pass(Duration.ofSeconds(6));
            site.awaitRedundancy();
        }
        site.server(host).revert(snapshot);
        return site.server(host)::powerOn;
    }

    /** All hosts share the cores, as guests of one hypervisor do. */
    private static Repair saturateCpu(CampaignSite site, String host, Random random) {
        site.hosts().type(host, BUSY.formatted(30 * Runtime.getRuntime().availableProcessors()));
        return () -> site.tryOn(host, "! systemctl is-active busy || systemctl stop busy");
    }

    /** The process may be gone because of an overlapping fault. */
    private static Repair kill(CampaignSite site, String host, String words) {
        site.hosts()
                .type(host, "ps -eww -o pid,args")
                .lines()
                .filter(line -> line.contains(words))
                .findFirst()
                .ifPresent(line -> site.tryOn(host, "kill -9 " + line.strip().split(" ", 2)[0]));
        return () -> {};
    }
}
