package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** Records the disk, memory and descriptor use of both nodes during a campaign run. */
final class CampaignUsage {

    private static final int FOR_GROWTH = 20;
    private static final int PRINTED_ROWS = 25;

    private static final String FIGURES =
            """
            ps -e -o rss= | awk '{ sum += $1 } END { print int(sum / 1024) }'
            ls -d /proc/[0-9]*/fd/* 2> /dev/null | wc -l
            df -m --output=used /var/lib/understudy / | tail -n 2
            """;

    record Usage(
            long minute,
            long memoryMegabytes,
            long descriptors,
            long dataDiskMegabytes,
            long systemDiskMegabytes) {}

    private final BareHosts hosts;
    private final long began = System.nanoTime();
    private final List<Usage> samples = new ArrayList<>();

    CampaignUsage(BareHosts hosts) {
        this.hosts = hosts;
    }

    /** Takes the sample after a trial. */
    Usage sample() {
        long[] sums = new long[4];
        for (String node : Layout.NODES) {
            List<String> figures = hosts.type(node, FIGURES).lines().toList();
            for (int i = 0; i < sums.length; i++) {
                sums[i] += Long.parseLong(figures.get(i).strip());
            }
        }
        long minute = Duration.ofNanos(System.nanoTime() - began).toMinutes();
        Usage usage = new Usage(minute, sums[0], sums[1], sums[2], sums[3]);
        samples.add(usage);
        return usage;
    }

    /** Prints evenly spaced samples, and the last one. */
    void print() {
        System.out.println(
                "trials  minute  data disks MB  system disks MB  memory MB  descriptors");
        int step = samples.size() / PRINTED_ROWS + 1;
        for (int i = (samples.size() + step - 1) % step; i < samples.size(); i += step) {
            Usage usage = samples.get(i);
            System.out.printf(
                    "%6d  %6d  %13d  %15d  %9d  %11d%n",
                    i + 1,
                    usage.minute(),
                    usage.dataDiskMegabytes(),
                    usage.systemDiskMegabytes(),
                    usage.memoryMegabytes(),
                    usage.descriptors());
        }
    }

    /** The system disks are left out: they have the journal, and a day of deleted notes. */
    void assertNoGrowth() {
        assertNoGrowth("memory", Usage::memoryMegabytes);
        assertNoGrowth("descriptors", Usage::descriptors);
        assertNoGrowth("disk use", Usage::dataDiskMegabytes);
    }

    /** Compares the medians of the run's second and last quarter; in the first, caches fill. */
    private void assertNoGrowth(String what, ToLongFunction<Usage> figure) {
        if (samples.size() >= FOR_GROWTH) {
            int quarter = samples.size() / 4;
            long early = median(samples.subList(quarter, 2 * quarter), figure);
            long late = median(samples.subList(samples.size() - quarter, samples.size()), figure);
            assertTrue(late <= early * 3 / 2, what + " has grown from " + early + " to " + late);
        }
    }

    private static long median(List<Usage> usages, ToLongFunction<Usage> figure) {
        return usages.stream().mapToLong(figure).sorted().toArray()[usages.size() / 2];
    }
}
