package io.understudy.host.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.understudy.os.files.DurableFile;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With the real kernel. */
@Tag("full")
class FileEventsTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    private Path directory;

    /** The temporary directory may be in memory, which is not watched. */
    @BeforeEach
    void createDirectory() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "fanotify needs root");
        directory = Files.createTempDirectory(Path.of("target").toRealPath(), "events");
    }

    @AfterEach
    void deleteDirectory() throws IOException {
        if (directory != null) {
            DurableFile.removeTree(directory);
        }
    }

    private FileEvents events() throws IOException {
        return new FileEvents(
                access -> {
                    if (access.path().startsWith(directory)) {
                        seen.add(
                                (access.written() ? "wrote " : "opened ")
                                        + access.path().getFileName());
                    }
                },
                file -> file.equals(directory.resolve("lock")));
    }

    private void run(String script) throws IOException {
        CommandResult result =
                Command.of(
                                "unshare",
                                "--mount",
                                "sh",
                                "-ec",
                                "cd \"$0\"; " + script,
                                directory.toString())
                        .run(LIMIT);
        assertTrue(result.succeeded(), result::output);
    }

    private String next() throws InterruptedException {
        return seen.poll(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void aWriteInAnotherMountNamespaceIsReportedAndAReadOnlyOnRequest() throws Exception {
        try (FileEvents events = events()) {
            events.watch(false);
            run("echo x >first; cat first; echo x >second");
            assertEquals("wrote first", next());
            assertEquals("wrote second", next());

            events.watch(true);
            run("cat first");
            assertEquals("opened first", next());
        }
    }

    @Test
    void aLockOfThisProcessOutlastsAnotherOnesAttempt() throws Exception {
        Path file = directory.resolve("lock");
        try (FileChannel channel =
                        FileChannel.open(
                                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = channel.lock();
                FileEvents events = events()) {
            events.watch(true);

            run(": >>lock; : >>lock; cat lock; : >after");

            assertTrue(next().endsWith("after"));
            String held =
                    "POSIX +ADVISORY +WRITE %d \\S+:%s "
                            .formatted(
                                    ProcessHandle.current().pid(),
                                    Files.getAttribute(file, "unix:ino"));
            assertTrue(
                    lock.isValid()
                            && Pattern.compile(held)
                                    .matcher(Files.readString(Path.of("/proc/locks")))
                                    .find());
        }
    }
}
