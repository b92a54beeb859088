package io.understudy.host.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.alarm.Fault;
import io.understudy.core.config.service.Probe;
import io.understudy.host.Wait;
import io.understudy.host.child.Children;
import io.understudy.host.child.GuardLink;
import io.understudy.host.child.MarkedChildren;
import io.understudy.host.process.Spawner;
import io.understudy.os.process.Account;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real volumes where this account may mount them: full, read-only, hanging. */
class VolumesTest {

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final Duration OFTEN = Duration.ofMillis(100);

    @TempDir Path directory;
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final Spawner spawner = new Spawner();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService workers = Executors.newFixedThreadPool(2);
    private Optional<Path> mounted = Optional.empty();
    private Volumes volumes;

    @AfterEach
    void close() throws Exception {
        if (volumes != null) {
            volumes.close();
            // Its process ends a last write first; that file would come while JUnit deletes.
            Wait.until("no process of the check", LIMIT, () -> processes(directory) == 0);
        }
        if (mounted.isPresent()) {
            run(List.of("umount", "-l", mounted.get().toString()));
        }
        timer.shutdownNow();
        workers.shutdownNow();
        spawner.close();
    }

    private Volumes.Handle watch(Path where) {
        Children children = MarkedChildren.of(directory.resolve("run"), spawner, GuardLink.none());
        volumes =
                new Volumes(
                        children,
                        "volume-alpha",
                        timer,
                        workers,
                        System::nanoTime,
                        new VolumeListener() {
                            @Override
                            public void writable(String volume, Optional<Phrase> problem) {
                                heard.add(problem.orElse(Phrase.plain("writable")).toString());
                            }

                            @Override
                            public void space(String volume, SpaceLevel level, int percent) {
                                heard.add(level.name());
                            }
                        });
        return volumes.watch(new Probe.Volume(where.toString(), 75, 85, 95), OFTEN);
    }

    private Path mount(String type, String options) throws Exception {
        Assumptions.assumeTrue(Account.isRoot(), "needs root to mount");
        Path where = Files.createDirectory(directory.resolve("volume"));
        int status =
                run(List.of("mount", "-t", type, "-o", options, source(type), where.toString()));
        Assumptions.assumeTrue(status == 0, "this host lets nobody mount " + type);
        mounted = Optional.of(where);
        return where;
    }

    private String source(String type) throws Exception {
        if (type.equals("tmpfs")) {
            return "tmpfs";
        }
        Path image = directory.resolve("image");
        run(List.of("truncate", "-s", "16M", image.toString()));
        run(List.of("mkfs.ext4", "-q", "-F", image.toString()));
        return image.toString();
    }

    private static int run(List<String> command) throws Exception {
        Process process = new ProcessBuilder(command).inheritIO().start();
        assertTrue(process.waitFor(20, TimeUnit.SECONDS), () -> "hangs: " + command);
        return process.exitValue();
    }

    private static void await(Volumes.Handle handle, boolean good) throws Exception {
        Wait.until(
                "good: " + good,
                LIMIT,
                () -> handle.state().known() && handle.state().problem().isEmpty() == good);
    }

    @Test
    void aGoodVolumeAnswersWithItsLatency() throws Exception {
        Volumes.Handle handle = watch(directory);
        await(handle, true);
        assertTrue(handle.state().latencyNanos() > 0);
        assertTrue(handle.state().usedPercent().isPresent());
        Wait.until("no mark", LIMIT, this::noMarks);
    }

    private void awaitFaults(String... expected) throws Exception {
        Wait.until(
                "faults " + List.of(expected),
                Duration.ofSeconds(30),
                () ->
                        volumes.faults("alpha").stream()
                                .map(Fault::code)
                                .toList()
                                .equals(List.of(expected)));
    }

    private boolean noMarks() {
        try (var files = Files.list(directory)) {
            return files.noneMatch(f -> f.getFileName().toString().startsWith(".understudy"));
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    @Tag("full")
    void aFullVolumeIsBadUntilThereIsRoom() throws Exception {
        Path where = mount("tmpfs", "size=1m");
        Volumes.Handle handle = watch(where);
        await(handle, true);
        Path filling = where.resolve("filling");
        // A check that is under way gives its room back afterwards: that is filled too.
        String fill =
                "dd if=/dev/zero of=" + filling + " bs=4k count=1024 conv=notrunc status=none";
        Wait.until(
                "bad and full",
                LIMIT,
                () -> {
                    run(List.of("sh", "-c", fill + " || :"));
                    return handle.state().problem().isPresent()
                            && handle.state().usedPercent().orElse(0) == 100;
                });
        assertTrue(
                handle.state()
                        .problem()
                        .orElseThrow()
                        .toString()
                        .contains("No space left on device"),
                () -> String.valueOf(handle.state().problem().orElseThrow()));
        awaitFaults("VOLUME_FAILED", "VOLUME_CRITICAL");
        run(List.of("truncate", "-s", "900K", filling.toString()));
        awaitFaults("VOLUME_SERIOUS");
        run(List.of("truncate", "-s", "790K", filling.toString()));
        awaitFaults("VOLUME_WARNING");
        Files.delete(filling);
        await(handle, true);
        awaitFaults();
        Wait.until(
                "events",
                LIMIT,
                () ->
                        heard.contains("CRITICAL")
                                && heard.contains("NORMAL")
                                && heard.contains("writable"));
    }

    /** Seen: PostgreSQL could not add a page to its table for 17 s, while 4 KiB found room. */
    @Test
    @Tag("full")
    void aVolumeWithoutRoomForAPageOfADatabaseIsBad() throws Exception {
        Path where = mount("tmpfs", "size=1m");
        Path filling = where.resolve("filling");
        run(
                List.of(
                        "sh",
                        "-c",
                        "dd if=/dev/zero of=" + filling + " bs=4k count=1024 status=none || :"));
        run(List.of("truncate", "-s", "-4096", filling.toString()));
        await(watch(where), false);
    }

    @Test
    @Tag("full")
    void aReadOnlyVolumeIsBad() throws Exception {
        Path where = mount("tmpfs", "size=1m");
        Volumes.Handle handle = watch(where);
        await(handle, true);
        run(List.of("mount", "-o", "remount,ro", where.toString()));
        await(handle, false);
        assertTrue(
                handle.state().problem().orElseThrow().toString().contains("Read-only file system"),
                () -> String.valueOf(handle.state().problem().orElseThrow()));
    }

    /** As where it becomes read-only right after the write: what fails last says why. */
    @Test
    @Tag("full")
    void aVolumeFromWhichNothingCanBeRemovedSaysWhy() throws Exception {
        Path where = mount("ext4", "loop");
        Volumes.Handle handle = watch(where);
        await(handle, true);
        int marked = run(List.of("chattr", "+a", where.toString()));
        Assumptions.assumeTrue(marked == 0, "this host has no chattr");
        await(handle, false);
        run(List.of("chattr", "-a", where.toString()));
        assertTrue(
                handle.state()
                        .problem()
                        .orElseThrow()
                        .toString()
                        .contains("Operation not permitted"),
                () -> String.valueOf(handle.state().problem().orElseThrow()));
    }

    @Test
    @Tag("full")
    void aHangingVolumeIsBadAndCostsOneProcessOnly() throws Exception {
        Path where = mount("ext4", "loop");
        Volumes.Handle handle = watch(where);
        await(handle, true);
        assertEquals(0, run(List.of("fsfreeze", "--freeze", where.toString())));
        try {
            await(handle, false);
            assertTrue(
                    handle.state().problem().orElseThrow().toString().contains("does not end"),
                    () -> String.valueOf(handle.state().problem().orElseThrow()));
            awaitFaults("VOLUME_FAILED");
            assertEquals(1, writers(where), "one process hangs, no other is started");
        } finally {
            run(List.of("fsfreeze", "--unfreeze", where.toString()));
        }
        await(handle, true);
        awaitFaults();
        volumes.close();
        Wait.until("no writer", LIMIT, () -> writers(where) == 0);
    }

    private static long writers(Path where) {
        return processes(where.resolve(".understudy-"));
    }

    private static long processes(Path named) {
        return ProcessHandle.allProcesses()
                .filter(p -> p.info().commandLine().orElse("").contains(named.toString()))
                .count();
    }

    @Test
    void aVolumeThatIsNotThereIsBad() throws Exception {
        Volumes.Handle handle = watch(directory.resolve("nowhere"));
        await(handle, false);
        assertTrue(handle.state().problem().orElseThrow().toString().contains("No such file"));
    }

    @Test
    void aSlowVolumeIsToldOfOnceUntilItHasBeenWellForAWhile() {
        FailureNews news = new FailureNews();
        long calm = FailureNews.CALM.toNanos();
        assertFalse(news.isNews(false, 0));
        assertTrue(news.isNews(true, 1));
        for (long now = 2; now < 3 * calm; now += calm / 2) {
            assertFalse(news.isNews(false, now));
            assertFalse(news.isNews(true, now + calm / 4));
        }
        assertFalse(news.isNews(false, 4 * calm));
        assertTrue(news.isNews(false, 5 * calm));
        assertTrue(news.isNews(true, 5 * calm + 1));
    }

    @Test
    void thresholdsDoNotFlicker() {
        SpaceLevel.Watch watch = new SpaceLevel.Watch(Probe.Volume.of("/"));
        assertEquals(Optional.empty(), watch.at(74));
        assertEquals(Optional.of(SpaceLevel.WARNING), watch.at(75));
        assertEquals(Optional.empty(), watch.at(74));
        assertEquals(Optional.of(SpaceLevel.CRITICAL), watch.at(95));
        assertEquals(Optional.of(SpaceLevel.SERIOUS), watch.at(90));
        assertEquals(Optional.of(SpaceLevel.NORMAL), watch.at(60));
    }

    @Test
    void aSharedCheckOutlivesTheDirectoryOfItsFirstUser() throws Exception {
        watch(directory).close();
        Path first = Files.createDirectory(directory.resolve("first"));
        Volumes.Handle removed = volumes.watchDevice(first);
        Volumes.Handle staying =
                volumes.watchDevice(Files.createDirectory(directory.resolve("second")));
        removed.close();
        Files.move(first, directory.resolve("set-aside"));
        VolumeState before = staying.state();

        Wait.until("another check", LIMIT, () -> !staying.state().equals(before));

        assertEquals(Optional.empty(), staying.state().problem());
    }
}
