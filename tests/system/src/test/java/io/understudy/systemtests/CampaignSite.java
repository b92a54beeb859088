package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.WITNESS;

import io.understudy.os.files.DurableFile;
import io.understudy.systemtests.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The quick start's pair and a protected application on booted hosts, each with a wall clock that
 * can be stepped.
 */
record CampaignSite(BareHosts hosts, QuickStart start, CampaignNotes notes, List<String> members)
        implements AutoCloseable {

    static final List<String> INSTANCES = List.of("radius", CampaignNotes.INSTANCE);

    private static final Duration LIMIT = Duration.ofSeconds(150);
    private static final String ARCHITECTURE =
            System.getProperty("os.arch").replace("amd64", "x86_64");
    private static final String OFFSET = "/etc/clock-offset";

    /** The hosts share the kernel's clock, so libfaketime shifts it for the members' processes. */
    private static final String FAKE_CLOCK =
            """
            echo +0 > %1$s
            for unit in understudy-node understudy-witness; do
                mkdir -p /etc/systemd/system/$unit.service.d
                cat > /etc/systemd/system/$unit.service.d/clock.conf <<END
            [Service]
            Environment=LD_PRELOAD=/usr/lib/libfaketime.so FAKETIME_TIMESTAMP_FILE=%1$s
            Environment=FAKETIME_CACHE_DURATION=1 FAKETIME_DONT_FAKE_MONOTONIC=1
            Environment=FAKETIME_FORCE_MONOTONIC_FIX=0 NO_FAKE_STAT=1 FAKETIME_DISABLE_SHM=1
            END
            done
            systemctl daemon-reload
            """
                    .formatted(OFFSET);

    private static final String STATE =
            """
            timeout 30 understudy status || true
            timeout 30 understudy events | tail -n 60
            journalctl --no-pager -n 20 -u notes
            ss -tn '( sport = 5432 or sport = %d )'
            """
                    .formatted(NotesConnection.PORT);

    /** The node that serves the database, and the one that serves the application. */
    record Roles(String active, String notesActive) {}

    static CampaignSite install(boolean witness) throws IOException, InterruptedException {
        BareHosts hosts = BareHosts.bootTwoServers();
        try {
            for (String node : Layout.NODES) {
                fakeClock(hosts, node);
            }
            QuickStart start = QuickStart.follow(hosts);
            if (witness) {
                start.addWitness(BuiltPackages.debs());
                fakeClock(hosts, WITNESS);
                hosts.type(WITNESS, "systemctl restart understudy-witness");
            }
            start.awaitRedundancy();
            return new CampaignSite(
                    hosts,
                    start,
                    CampaignNotes.protect(hosts),
                    witness ? Layout.MEMBERS : Layout.NODES);
        } catch (IOException | RuntimeException | AssertionError e) {
            hosts.close();
            throw e;
        }
    }

    private static void fakeClock(BareHosts hosts, String host) throws IOException {
        Files.copy(
                Path.of("/usr/lib", ARCHITECTURE + "-linux-gnu", "faketime/libfaketimeMT.so.1"),
                hosts.server(host).root().resolve("usr/lib/libfaketime.so"));
        hosts.type(host, FAKE_CLOCK);
    }

    BootedHost server(String host) {
        return hosts.server(host);
    }

    Lab lab() {
        return hosts.lab();
    }

    /** Types a command that an overlapping fault may defeat. */
    void tryOn(String host, String lines) {
        Command done = hosts.at(host).type(lines);
        if (done.status() != 0) {
            System.out.println("on " + host + ", '" + lines + "' failed: " + done.output().strip());
        }
    }

    void stepClock(String host, int seconds) throws IOException {
        Path file = server(host).root().resolve(OFFSET.substring(1));
        DurableFile.publish(file, "%+d\n".formatted(seconds), DurableFile.READABLE);
    }

    /** Waits until both instances have a standby that can take over. */
    Roles awaitRedundancy() {
        String active = start.awaitRedundancy();
        String notesActive =
                Await.value(
                        "the application's standby can take over",
                        LIMIT,
                        () -> {
                            Optional<String> seen = notesActive(Layout.ALPHA);
                            return seen.filter(node -> seen.equals(notesActive(Layout.BETA)));
                        });
        return new Roles(active, notesActive);
    }

    /** Returns the application's active node, if {@code asked} sees a ready standby. */
    private Optional<String> notesActive(String asked) {
        return start.pair().cluster(asked).findParents("promotable").stream()
                .filter(one -> one.path("name").asText().equals(CampaignNotes.INSTANCE))
                .filter(one -> one.path("promotable").asBoolean())
                .flatMap(one -> Stream.ofNullable(one.path("active").textValue()))
                .findFirst();
    }

    /** Prints what explains a failure; the hosts are gone when somebody reads the report. */
    void printState() {
        for (String node : Layout.NODES) {
            try {
                System.out.println("== " + node + "\n" + hosts.at(node).type(STATE).output());
            } catch (AssertionError off) {
                System.out.println(off.getMessage());
            }
        }
        System.out.println("== client\n" + hosts.at(BareHosts.CLIENT).type("ss -tno").output());
    }

    @Override
    public void close() throws IOException {
        hosts.close();
    }
}
