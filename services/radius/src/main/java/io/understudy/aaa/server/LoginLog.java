package io.understudy.aaa.server;

import io.understudy.aaa.journal.LoginRecord;
import io.understudy.os.files.PrivateFiles;
import io.understudy.os.threads.Threads;
import java.io.BufferedWriter;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** The file with one line for each login. It is written beside the answers and holds none up. */
final class LoginLog implements Closeable {

    private static final System.Logger LOG = System.getLogger(LoginLog.class.getName());
    private static final int WAITING = 100_000;
    private static final long LARGEST = 64L << 20;
    private static final int KEPT = 8;
    private static final long BATCH_MILLIS = 20;

    private final Path file;
    private final BlockingQueue<LoginRecord> queue = new ArrayBlockingQueue<>(WAITING);
    private final Thread writer = Threads.create("login-log", this::write);
    private volatile boolean closed;
    private long lost;
    private boolean failing;

    LoginLog(Path file) {
        this.file = file;
        writer.start();
    }

    void add(LoginRecord login) {
        if (!queue.offer(login)) {
            synchronized (this) {
                lost++;
            }
        }
    }

    private synchronized long lost() {
        long count = lost;
        lost = 0;
        return count;
    }

    private void write() {
        List<LoginRecord> logins = new ArrayList<>();
        try {
            while (!closed || !queue.isEmpty()) {
                LoginRecord first = queue.poll(200, TimeUnit.MILLISECONDS);
                if (first != null) {
                    logins.add(first);
                    queue.drainTo(logins, 10_000);
                    write(logins);
                    logins.clear();
                    // Under load, waking for each login would cost more than answering it.
                    TimeUnit.MILLISECONDS.sleep(BATCH_MILLIS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(List<LoginRecord> logins) {
        try {
            if (Files.exists(file) && Files.size(file) > LARGEST) {
                turn();
            }
            try (BufferedWriter lines =
                    Files.newBufferedWriter(PrivateFiles.file(file), StandardOpenOption.APPEND)) {
                for (LoginRecord login : logins) {
                    lines.append(login.line()).append('\n');
                }
                long missing = lost();
                if (missing > 0) {
                    lines.append(
                            missing + " logins are missing here: there were too many at once\n");
                }
            }
            failing = false;
        } catch (IOException | RuntimeException | Error e) {
            if (!failing) {
                failing = true;
                LOG.log(System.Logger.Level.ERROR, "{0} cannot be written: {1}", file, e);
            }
        }
    }

    private void turn() throws IOException {
        for (int i = KEPT - 1; i > 0; i--) {
            Path older = file.resolveSibling(file.getFileName() + "." + i);
            if (Files.exists(older)) {
                Files.move(
                        older,
                        file.resolveSibling(file.getFileName() + "." + (i + 1)),
                        StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Files.move(
                file,
                file.resolveSibling(file.getFileName() + ".1"),
                StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void close() {
        closed = true;
        Threads.join(writer, 5_000);
    }
}
