package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.WITNESS;

import java.io.IOException;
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
    /** With two servers this is the gateway's documented split, so it needs a witness. */
    SEPARATE_NODES(
            (site, host, random) -> {
                site.lab().separateNodes();
                return site.lab()::pass;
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
                site.tryOn(host, "understudy switchover radius --wait 1s");
                return () -> {};
            });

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

    /** Returns whether it can hit a witness. */
    boolean appliesToWitness() {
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
