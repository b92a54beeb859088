package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.aaa.device.AccessSwitch;
import io.understudy.core.view.ClusterView;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Benchmark: a large import, its export and undo beside 20 page users, at the default timers. */
@Tag("system")
@Tag("slow")
@Tag("campaign")
@Order(12)
@ExtendWith(ClusterExtension.OnPayara.class)
class ManagementLoadIT {

    private static final int USERS = 200_000;
    private static final int PAGE_USERS = 20;
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final List<String> PAGES =
            List.of("aaa/users", "aaa/groups", "aaa/users?text=student1234", "aaa/devices");

    private final AtomicLong leastLeaseMillis = new AtomicLong(Long.MAX_VALUE);
    private final AtomicLong peakHeap = new AtomicLong();
    private final Queue<Long> pageMillis = new ConcurrentLinkedQueue<>();
    private volatile boolean finished;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void bulkWorkLosesNoLease(Cluster cluster) throws Exception {
        cluster.bringHome();
        ManagedServices.enable(cluster, "radius");
        NodeApi alpha = cluster.node(Layout.ALPHA);
        long epoch = cluster.instance(Layout.ALPHA).orElseThrow().epoch();
        long lostBefore = alpha.told("LEASE_LOST");
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<?>> tasks = new ArrayList<>();
        try (AccessSwitch device = ManagedServices.addSwitch(cluster)) {
            tasks.add(threads.submit(() -> sample(cluster)));
            for (int i = 0; i < PAGE_USERS; i++) {
                tasks.add(threads.submit(() -> browse(alpha)));
            }
            importExportAndUndo(alpha, device);
        } finally {
            finished = true;
            threads.shutdown();
        }
        List<Long> times = pageMillis.stream().sorted().toList();
        System.out.printf(
                "least lease left %s ms; peak heap %s MiB; %d page requests: median %d ms, 99 %% within %d ms%n",
                leastLeaseMillis,
                peakHeap,
                times.size(),
                times.get(times.size() / 2),
                times.get(times.size() * 99 / 100));
        for (Future<?> task : tasks) {
            task.get();
        }
        assertEquals(lostBefore, alpha.told("LEASE_LOST"));
        assertEquals(epoch, cluster.instance(Layout.ALPHA).orElseThrow().epoch());
        cluster.apply();
    }

    private static void importExportAndUndo(NodeApi node, AccessSwitch device) throws IOException {
        String csv =
                IntStream.range(0, USERS)
                        .mapToObj(
                                i ->
                                        "student%d,password-%d,year%d,%d\n"
                                                .formatted(i, i, i % 4, 10 + i % 50))
                        .collect(Collectors.joining("", "name,password,groups,vlan\n", ""));
        long start = System.nanoTime();
        JsonNode report = ManagedServices.importUsers(node, csv, LIMIT);
        assertEquals(USERS, report.get("made").asInt(), report::toString);
        start = print("import", start);
        ManagedServices.awaitLogin(device, "student199999", "password-199999");
        print("first login", start);
        timeLists(node);
        start = System.nanoTime();
        String export = node.slowly("GET", "aaa/users", LIMIT).body();
        assertEquals(USERS, export.lines().filter(line -> line.startsWith("\"student")).count());
        start = print("export", start);
        JsonNode undone =
                ManagedServices.body(
                        node.slowly("DELETE", "aaa/imports/" + report.get("id"), LIMIT));
        assertEquals(0, undone.get("left").asInt());
        print("undo", start);
    }

    /** Times the requests of the console's user list: a page, and then the state of its users. */
    private static void timeLists(NodeApi node) throws IOException {
        for (String filter :
                List.of(
                        "",
                        "&sort=-name",
                        "&text=student1234",
                        "&text=stu",
                        "&group=year1",
                        "&state=blocked",
                        "&state=online")) {
            long[] millis = new long[5];
            for (int i = 0; i < millis.length; i++) {
                long start = System.nanoTime();
                List<String> names =
                        ManagedServices.body(
                                        node.part(
                                                "GET",
                                                "aaa/users?limit=50&withoutVouchers=true" + filter,
                                                null))
                                .findValuesAsText("name");
                if (!names.isEmpty()) {
                    ManagedServices.body(
                            node.part(
                                    "GET",
                                    "aaa/access?name=" + String.join("&name=", names),
                                    null));
                }
                millis[i] = (System.nanoTime() - start) / 1_000_000;
            }
            Arrays.sort(millis);
            System.out.printf("user list%s: median %d ms%n", filter, millis[millis.length / 2]);
        }
    }

    private static long print(String step, long start) {
        long now = System.nanoTime();
        System.out.printf("%s: %.1f s%n", step, (now - start) / 1e9);
        return now;
    }

    /** Polls the status once a second, and opens or searches a list every five seconds. */
    private Void browse(NodeApi node) throws IOException {
        for (int i = ThreadLocalRandom.current().nextInt(20); !finished; i++) {
            Await.pass(Duration.ofMillis(ThreadLocalRandom.current().nextLong(2_000)));
            long start = System.nanoTime();
            ManagedServices.body(node.part("GET", "cluster", null));
            if (i % 5 == 0) {
                ManagedServices.body(node.part("GET", PAGES.get(i / 5 % PAGES.size()), null));
            }
            pageMillis.add((System.nanoTime() - start) / 1_000_000);
        }
        return null;
    }

    /** Samples at random times, so as not to keep step with the renewals. */
    private Void sample(Cluster cluster) throws IOException {
        for (int i = 0; !finished; i++) {
            Await.pass(Duration.ofMillis(ThreadLocalRandom.current().nextLong(50, 150)));
            cluster.instance(Layout.ALPHA)
                    .map(ClusterView.Instance::leaseLeftMillis)
                    .ifPresent(left -> leastLeaseMillis.accumulateAndGet(left, Math::min));
            if (i % 10 == 0) {
                peakHeap.accumulateAndGet(
                        ManagedServices.heapMebibytes(cluster.node(Layout.ALPHA)), Math::max);
            }
        }
        return null;
    }
}
