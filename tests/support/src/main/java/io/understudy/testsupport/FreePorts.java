package io.understudy.testsupport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Reserves ports for servers that a test starts later, or restarts. Binding port 0 and closing the
 * socket does not do: the kernel may give that port to any outgoing connection. These ports lie
 * below the kernel's range, and no other test JVM gets them until this one ends.
 */
public final class FreePorts {

    /** Above the ports that tests and the demo name themselves. */
    private static final int FIRST = 26_000;

    private static final int COUNT = 6_700;
    private static final int MAX_ATTEMPTS = 1000;
    private static final FileChannel LOCK_FILE = openLockFile();

    /** One locked byte for each port. */
    private static final List<FileLock> RESERVED = new ArrayList<>();

    private FreePorts() {}

    /** Returns a port that is free for TCP and UDP on every address. */
    public static int next() {
        return block(1);
    }

    /** Returns the first of so many consecutive free ports. */
    public static synchronized int block(int size) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            int first = FIRST + ThreadLocalRandom.current().nextInt(COUNT - size);
            if (reserve(first, size)
                    && IntStream.range(first, first + size).allMatch(FreePorts::isFree)) {
                return first;
            }
        }
        throw new IllegalStateException("no free port after " + RESERVED.size() + " reservations");
    }

    private static FileChannel openLockFile() {
        Path file =
                Path.of(
                        System.getProperty("java.io.tmpdir"),
                        "understudy-test-ports-" + System.getProperty("user.name"));
        try {
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean reserve(int first, int size) {
        try {
            FileLock lock = LOCK_FILE.tryLock(first, size, false);
            return lock != null && RESERVED.add(lock);
        } catch (OverlappingFileLockException reservedByThisJvm) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isFree(int port) {
        // Not a listener: one whose close is still in progress would block the test's own bind.
        try (Socket stream = new Socket();
                DatagramSocket datagrams = new DatagramSocket(null)) {
            stream.bind(new InetSocketAddress(port));
            datagrams.bind(new InetSocketAddress(port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
