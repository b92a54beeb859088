package io.understudy.systemtests.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopyRunView;
import io.understudy.systemtests.Await;
import io.understudy.systemtests.ClusterFiles;
import io.understudy.systemtests.Layout;
import io.understudy.systemtests.LoopDisk;
import io.understudy.systemtests.NodeApi;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sets that are damaged, foreign or locked, and disks that are full: each is refused with its
 * reason, and live data stays as it is.
 */
@Tag("system")
@Order(32)
@Tag("full")
class ColdRefusalsIT {

    private static final ReferenceDatabase DATABASE = ReferenceDatabase.ALL.get(0);
    private static final int ROWS = 60_000;
    private static final int MEGABYTES = 16;
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** What is done to a file of a set. */
    private interface Damage {
        void to(FileChannel file) throws IOException;
    }

    private Path directory;
    private EnginePair pair;

    @Test
    @Tag("slow")
    void liveDataStaysAsItIs() throws Exception {
        List<EnginePair.Kind> kinds = List.of(EnginePair.Kind.POSTGRESQL);
        assumeTrue(ColdCluster.obstacle(kinds).isEmpty(), ColdCluster.obstacle(kinds));
        assumeTrue(LoopDisk.obstacle().isEmpty(), LoopDisk.obstacle());
        directory = Files.createTempDirectory("understudy-refusals-").toRealPath();
        try (EnginePair engines = EnginePair.started(kinds.get(0));
                LoopDisk disk =
                        LoopDisk.mount(
                                directory.resolve("image"),
                                directory.resolve("small"),
                                MEGABYTES)) {
            pair = engines;
            DATABASE.fill(pair, Layout.ALPHA, ROWS);
            DATABASE.fill(pair, Layout.BETA, 1);
            String old;
            try (ColdCluster cold = ColdCluster.started(instances("key-file: " + key("first")))) {
                try {
                    old = damagedSetsAreRefused(cold);
                    aFullDiskIsRefused(cold, disk);
                    anotherKeyIsRefused(cold, old);
                } catch (Exception | AssertionError e) {
                    cold.abandon("cold-refusals", e);
                    throw e;
                }
            }
            try (ColdCluster other = ColdCluster.started(instances("key-file: " + key("first")))) {
                try {
                    aForeignSetIsRefused(other, old);
                } catch (Exception | AssertionError e) {
                    other.abandon("cold-refusals-foreign", e);
                    throw e;
                }
            }
        } finally {
            ClusterFiles.delete(directory);
        }
    }

    /** The sets that come in are the test's to damage, and outlive the cluster. */
    private List<ColdInstance> instances(String more) {
        return List.of(
                ColdInstance.of(
                        Layout.INSTANCE,
                        pair,
                        List.of(DATABASE),
                        "schedule: \"off\", restore-path: "
                                + directory.resolve("in")
                                + ", "
                                + more));
    }

    private String key(String name) throws IOException {
        Path file = directory.resolve(name);
        Files.writeString(file, name.repeat(10));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        return file.toString();
    }

    private Path set(String id) {
        return directory
                .resolve("in")
                .resolve(Layout.INSTANCE)
                .resolve(DATABASE.name())
                .resolve(id);
    }

    /** Returns a good set that is older than what is live. */
    private String damagedSetsAreRefused(ColdCluster cold) throws Exception {
        cold.awaitDone(cold.backUp(Layout.INSTANCE, List.of()), LIMIT);
        String old = newest(cold);
        DATABASE.advance(pair, Layout.ALPHA, 1);
        cold.awaitDone(cold.backUp(Layout.INSTANCE, List.of()), LIMIT);
        assertNotEquals(old, newest(cold));
        Damage flip =
                file -> {
                    ByteBuffer one = ByteBuffer.allocate(1);
                    long middle = file.size() / 2;
                    file.read(one, middle);
                    one.put(0, (byte) (one.get(0) ^ 1)).rewind();
                    file.write(one, middle);
                };
        Damage cut = file -> file.truncate(file.size() - 1);
        for (String name : List.of("data", "blocks", "manifest")) {
            damagedSetIsRefused(cold, old, name, flip);
            damagedSetIsRefused(cold, old, name, cut);
        }
        return old;
    }

    private void damagedSetIsRefused(ColdCluster cold, String set, String name, Damage damage)
            throws Exception {
        Path file = set(set).resolve(name);
        byte[] good = Files.readAllBytes(file);
        try (FileChannel channel =
                FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            damage.to(channel);
        }
        try {
            assertRefused(cold, set, name);
        } finally {
            Files.write(file, good);
        }
    }

    private void assertRefused(ColdCluster cold, String set, String what) throws Exception {
        SortedMap<String, String> live = DATABASE.contents(pair, Layout.BETA);
        String reason = restore(cold, set);
        System.out.println(what + ": " + reason);
        assertTrue(reason.contains(set), reason);
        assertEquals(live, DATABASE.contents(pair, Layout.BETA), what);
    }

    /** Has the standby restore a set, and returns what it says against it. */
    private static String restore(ColdCluster cold, String set) throws IOException {
        NodeApi beta = cold.cluster().node(Layout.BETA);
        NodeApi.Answer answer =
                beta.copy(Layout.INSTANCE, "{\"kind\": \"RESTORE\", \"set\": \"" + set + "\"}");
        return answer.status() == 202
                ? problem(cold, Layout.BETA, NodeApi.copyRun(answer))
                : answer.body();
    }

    private static String problem(ColdCluster cold, String node, CopyRunView begun) {
        CopyRunView ended =
                Await.value(
                        "the run ends",
                        LIMIT,
                        () ->
                                cold.cluster()
                                        .node(node)
                                        .copyRun(begun.instance(), begun.id())
                                        .filter(r -> !r.state().equals("RUNNING")));
        assertEquals("FAILED", ended.state(), ended.toString());
        return ended.parts().get(0).problem() + " " + ended.parts().get(0).next();
    }

    /** First where sets are made, then where they come in. */
    private void aFullDiskIsRefused(ColdCluster cold, LoopDisk disk) throws Exception {
        SortedMap<String, String> live = DATABASE.contents(pair, Layout.BETA);
        DATABASE.advance(pair, Layout.ALPHA, 2);
        disk.fill();
        String key = ", key-file: " + directory.resolve("first");
        for (String path : List.of("backup-path", "restore-path")) {
            String plan = "schedule: \"off\", " + path + ": " + disk.where().resolve(path) + key;
            cold.apply(List.of(ColdInstance.of(Layout.INSTANCE, pair, List.of(DATABASE), plan)));
            String reason = problem(cold, Layout.ALPHA, cold.backUp(Layout.INSTANCE, List.of()));
            System.out.println(path + ": " + reason);
            assertTrue(reason.contains(disk.where().toString()), reason);
            assertEquals(live, DATABASE.contents(pair, Layout.BETA), path);
        }
        disk.empty();
    }

    private void anotherKeyIsRefused(ColdCluster cold, String set) throws Exception {
        cold.apply(instances("key-file: " + key("second")));
        assertRefused(cold, set, "another key");
        cold.apply(instances("keep: 7"));
        assertRefused(cold, set, "no key");
    }

    private void aForeignSetIsRefused(ColdCluster other, String set) throws Exception {
        assertRefused(other, set, "another cluster");
        String previous = DATABASE.name() + "_previous";
        String reason = problem(other, Layout.ALPHA, other.backUp(Layout.INSTANCE, List.of()));
        assertTrue(
                reason.contains(previous) || reason.contains(DATABASE.name() + "_incoming"),
                reason);
        // The first cluster has left them, so this one does not know whose they are.
        pair.at(Layout.BETA).drop(previous);
        pair.at(Layout.BETA).drop(DATABASE.name() + "_incoming");
        // The foreign set does not hinder the cluster's own.
        other.awaitDone(other.backUp(Layout.INSTANCE, List.of()), LIMIT);
        assertEquals(DATABASE.contents(pair, Layout.ALPHA), DATABASE.contents(pair, Layout.BETA));
    }

    private static String newest(ColdCluster cold) {
        return Await.value(
                "beta says what it restored",
                LIMIT,
                () ->
                        cold.cluster().node(Layout.BETA).copies(Layout.INSTANCE).stream()
                                .flatMap(v -> v.databases().stream())
                                .flatMap(d -> d.copies().stream())
                                .filter(c -> c.node().equals(Layout.BETA))
                                .map(CopiesView.Copy::newestSet)
                                .filter(id -> id != null)
                                .findFirst());
    }
}
