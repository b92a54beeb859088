package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.WITNESS;

import io.understudy.os.files.DurableFile;
import io.understudy.systemtests.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The quick start's pair on booted hosts, each with a wall clock that can be stepped. */
record CampaignSite(BareHosts hosts, QuickStart start, List<String> members)
        implements AutoCloseable {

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

    /** The resource usage of a node's host. */
    record Usage(long memoryMegabytes, long descriptors, long diskMegabytes) {}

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
            return new CampaignSite(hosts, start, witness ? Layout.MEMBERS : Layout.NODES);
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

    Usage usage(String node) {
        long[] figures =
                hosts.type(
                                node,
                                """
                        ps -e -o rss= | awk '{ sum += $1 } END { print int(sum / 1024) }'
                        ls -d /proc/[0-9]*/fd/* 2> /dev/null | wc -l
                        df -m --output=used /var/lib/understudy | tail -n 1
                        """)
                        .lines()
                        .mapToLong(line -> Long.parseLong(line.strip()))
                        .toArray();
        return new Usage(figures[0], figures[1], figures[2]);
    }

    @Override
    public void close() throws IOException {
        hosts.close();
    }
}
