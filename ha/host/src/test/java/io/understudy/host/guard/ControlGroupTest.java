package io.understudy.host.guard;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.understudy.host.process.ControlGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Control groups come and go while they are looked at; {@link GuardedGroupTest} has real ones. */
class ControlGroupTest {

    @TempDir private Path directory;

    /** What is there and cannot be read: as the kernel does with one that is just being removed. */
    @Test
    void nothingLivesInAGroupThatGoesWhileItIsRead() throws IOException {
        Path service = directory.resolve("node").resolve("nms~web");
        Files.createDirectories(service.resolve("cgroup.events"));
        Files.createDirectories(service.resolve("cgroup.procs"));
        ControlGroup group = new ControlGroup(service);
        assertFalse(group.populated());
        group.signal();
    }
}
