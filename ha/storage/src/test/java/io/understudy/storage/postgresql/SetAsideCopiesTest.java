package io.understudy.storage.postgresql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.SetAsideView.SetAsideCopy;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.data.Retention;
import io.understudy.storage.data.SetAsideCopies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies that were set aside stay until an operator drops them. */
class SetAsideCopiesTest {

    private static final InstanceName NMS = InstanceName.of("nms");

    @TempDir Path databases;

    private SetAsideCopies copies() {
        return new SetAsideCopies(NodeName.of("alpha"), databases);
    }

    private Path setAside(String stamp) throws IOException {
        Path copy = Files.createDirectories(databases.resolve("nms/main/data.aside-" + stamp));
        Files.writeString(copy.resolve("rows"), "12345");
        return copy;
    }

    @Test
    void rebuildingAReplicaDeletesNoEarlierCopy() throws IOException {
        for (int day = 1; day <= 3; day++) {
            setAside("2026010" + day + "T030000.000Z");
        }
        CopyDirectory directory =
                new CopyDirectory(databases.resolve("nms/main"), Optional.empty());
        Files.createDirectory(directory.data());
        directory.freshIncoming();
        directory.install(Retention.PERMANENT);
        directory.prune();

        List<SetAsideCopy> listed = copies().list(NMS);
        assertEquals(4, listed.size());
        SetAsideCopy oldest = listed.stream().min(Comparator.comparing(SetAsideCopy::id)).get();
        assertEquals("alpha-main-20260101T030000.000Z", oldest.id());
        assertEquals("2026-01-01T03:00:00Z", oldest.time());
        assertEquals(5, oldest.bytes());

        copies().drop(oldest);
        assertFalse(Files.exists(Path.of(oldest.path())));
        assertEquals(3, copies().list(NMS).size());
        assertTrue(directory.exists());
    }

    @Test
    void aCopyIsInUseOnlyWhileItsServerRunsInIt() throws Exception {
        Path directory = setAside("by-hand");
        SetAsideCopy copy = copies().list(NMS).get(0);
        Path pidFile = directory.resolve("postmaster.pid");
        Files.writeString(pidFile, ProcessHandle.current().pid() + "\n");
        assertFalse(copies().inUse(copy), "a number that another process has now");

        Process server = new ProcessBuilder("sleep", "60").directory(directory.toFile()).start();
        try {
            Files.writeString(pidFile, server.pid() + "\n");
            assertTrue(copies().inUse(copy));
        } finally {
            server.destroyForcibly().waitFor();
        }
        assertFalse(copies().inUse(copy));
    }
}
