package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.systemtests.lab.Lab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sets the quick start's active host back to a snapshot while both hosts are off. */
@Tag("system")
@Tag("slow")
@Tag("release")
class HostSnapshotIT {

    @TempDir Path snapshots;

    private QuickStart site;
    private BareHosts hosts;

    @Test
    void acknowledgedRowsOutliveAHostThatWasSetBack() throws Exception {
        try (QuickStart started = PreparedHosts.quickStart()) {
            site = started;
            hosts = site.hosts();
            theHostWithTheNewerDataServes();
            newerDataThatReturnsLateIsKeptAsASplit();
        }
    }

    private void theHostWithTheNewerDataServes() throws IOException {
        Path snapshot = snapshotAlpha("first");
        try (WriteLoad load = site.startWriting()) {
            long powerLoss = System.nanoTime();
            setBack(snapshot);
            hosts.server(BETA).powerOn();
            hosts.server(ALPHA).powerOn();

            assertEquals(BETA, site.awaitRedundancy());
            load.assertNothingLostBefore(powerLoss);
        }
    }

    private void newerDataThatReturnsLateIsKeptAsASplit() throws IOException {
        Path snapshot = snapshotAlpha("second");
        // Begins a term of the casting vote that the snapshot lacks.
        hosts.type(BETA, "systemctl restart understudy-node");
        site.bringHome();
        hosts.type(ALPHA, "echo 'his password' | understudy radius users add latecomer");
        setBack(snapshot);
        hosts.server(ALPHA).powerOn();
        site.pair()
                .awaitOutput(
                        ALPHA,
                        "understudy failover radius --peer-is-off --yes; ip address",
                        Lab.VIRTUAL_4 + "/");
        hosts.server(BETA).powerOn();

        site.pair()
                .awaitOutput(ALPHA, "understudy events", "alpha serves older data than beta has");
        site.pair()
                .awaitOutput(
                        ALPHA,
                        "$(understudy alarms | grep -om1 'understudy instance split show [0-9-]*')",
                        "latecomer");
        String splits = hosts.type(ALPHA, "understudy instance split list --json");
        assertEquals(1, Pattern.compile("\"settledAt\"").matcher(splits).results().count(), splits);
    }

    /** The pause for the copy may cause a failover. */
    private Path snapshotAlpha(String name) throws IOException {
        site.bringHome();
        hosts.server(ALPHA).snapshot(snapshots.resolve(name));
        site.bringHome();
        return snapshots.resolve(name);
    }

    private void setBack(Path snapshot) throws IOException {
        hosts.server(BETA).losePower();
        hosts.server(ALPHA).revert(snapshot);
    }
}
