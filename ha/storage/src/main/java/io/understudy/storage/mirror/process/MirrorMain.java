package io.understudy.storage.mirror.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.cluster.tls.MemberTls;
import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.core.node.NodeName;
import io.understudy.os.threads.Threads;
import io.understudy.storage.mirror.block.Copy;
import io.understudy.storage.mirror.block.Layout;
import io.understudy.storage.mirror.block.Snapshot;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The process of one mirror on one node. Its arguments are the copy's directory, the node's name,
 * and any third word if the next catch-up is to compare everything. The first line of its input is
 * the key, and the others are {@link MirrorCommand}s. It ends with its input, or at the first
 * failure of its disk.
 */
public final class MirrorMain {

    /** The files in a copy's directory. */
    public static final String IMAGE = "image";

    public static final String STATE = "state";

    /** How often it reports, and looks at its connection. */
    public static final Duration TICK = Duration.ofMillis(250);

    private static final int DEVICE_THREADS = 4;
    private static final PrintStream OUT =
            new PrintStream(new FileOutputStream(FileDescriptor.out), false, UTF_8);

    private final Path directory;
    private final MemberTls tls;
    private final Copy copy;
    private final StandbyClient standby;
    private final List<ByteBuffer> deviceBuffers =
            Stream.generate(FuseFile::buffer).limit(DEVICE_THREADS).toList();
    private final Semaphore changed = new Semaphore(0);
    private volatile Optional<PrimaryServer> primary = Optional.empty();
    private volatile Duration silenceLimit = Duration.ofMinutes(1);
    private Optional<DirectFile> snapshotFile = Optional.empty();

    private MirrorMain(Path directory, MemberTls tls) throws IOException {
        this.directory = directory;
        this.tls = tls;
        DirectFile image = new DirectFile(directory.resolve(IMAGE), MirrorMain::fail);
        image.lock();
        Files.deleteIfExists(snapshotPath());
        copy =
                new Copy(
                        Layout.STANDARD,
                        image,
                        new DirectFile(directory.resolve(STATE), MirrorMain::fail),
                        new RedoFile(directory, MirrorMain::fail),
                        NativeCrypto.sha256());
        standby = new StandbyClient(copy, tls, changed::release);
    }

    public static void main(String[] arguments) throws IOException {
        Thread.setDefaultUncaughtExceptionHandler((thread, cause) -> fail(cause));
        MemoryGuarantee.establish();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        MemberTls tls =
                new MemberTls(
                        HexFormat.of().parseHex(in.readLine()),
                        Optional.empty(),
                        NodeName.of(arguments[1]));
        MirrorMain mirror = new MirrorMain(Path.of(arguments[0]), tls);
        if (arguments.length > 2) {
            mirror.copy.forgetCheckpoints();
        }
        loop("mirror-status", mirror::tick);
        // A command that waits must not hold up the one that ends its wait.
        Executor commands = Threads.shrinking("mirror-command", 8, 64);
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            List<String> words = List.of(line.split(MirrorCommand.SEPARATOR, -1));
            commands.execute(() -> mirror.obey(words));
        }
        Runtime.getRuntime().halt(0);
    }

    /** One turn of a thread that lives as long as the process. */
    interface Turn {
        void run() throws InterruptedException;
    }

    static void loop(String name, Turn turn) {
        Threads.start(
                name,
                () -> {
                    try {
                        while (true) {
                            turn.run();
                        }
                    } catch (InterruptedException e) {
                        fail(e);
                    }
                });
    }

    /** A write or sync is never repeated: the kernel may have dropped its data. */
    private static void fail(Throwable cause) {
        try {
            say(
                    MirrorCommand.STATUS,
                    MirrorCommand.FAILED,
                    List.of(cause instanceof IOException ? cause.getMessage() : cause));
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }

    private static void say(String number, String outcome, List<Object> words) {
        StringJoiner line =
                new StringJoiner(MirrorCommand.SEPARATOR, "", "\n").add(number).add(outcome);
        words.forEach(word -> line.add(String.valueOf(word).replace('\n', ' ').replace('\t', ' ')));
        OUT.print(line);
        OUT.flush();
    }

    private void tick() throws InterruptedException {
        primary.ifPresentOrElse(one -> one.tick(silenceLimit), () -> standby.tick(silenceLimit));
        report();
        var unused = changed.tryAcquire(TICK.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void report() {
        synchronized (OUT) {
            say(
                    MirrorCommand.STATUS,
                    MirrorCommand.DONE,
                    primary.map(PrimaryServer::status).orElseGet(standby::status).words());
        }
    }

    private void obey(List<String> words) {
        try {
            Object result =
                    run(MirrorCommand.valueOf(words.get(1)), words.subList(2, words.size()));
            report();
            say(words.get(0), MirrorCommand.DONE, List.of(result));
        } catch (IOException e) {
            say(words.get(0), MirrorCommand.FAILED, List.of(String.valueOf(e.getMessage())));
        }
    }

    private Object run(MirrorCommand command, List<String> arguments) throws IOException {
        switch (command) {
            case FOLLOW, LEAD -> assume(command, arguments);
            case MOUNT -> FuseFile.mount(Path.of(arguments.get(0)), primary(), deviceBuffers);
            case SYNCHRONOUS -> primary().setSynchronous(Boolean.parseBoolean(arguments.get(0)));
            case CONFIRM -> {
                return primary().confirm(millis(arguments));
            }
            case FINISH -> {
                return primary().finish(millis(arguments));
            }
            case GROW -> primary().grow(Long.parseLong(arguments.get(0)));
            case SNAPSHOT -> snapshot(Path.of(arguments.get(0)));
            case END_SNAPSHOT -> endSnapshot();
            case HASHES -> {
                return HexFormat.of().formatHex(copy.hashes(Integer.parseInt(arguments.get(0))));
            }
        }
        return "";
    }

    private static Duration millis(List<String> arguments) {
        return Duration.ofMillis(Long.parseLong(arguments.get(0)));
    }

    private PrimaryServer primary() throws IOException {
        return primary.orElseThrow(() -> new IOException("this copy is not the primary"));
    }

    private synchronized void assume(MirrorCommand role, List<String> arguments)
            throws IOException {
        silenceLimit = millis(arguments);
        long epoch = Long.parseLong(arguments.get(1));
        List<InetSocketAddress> addresses =
                arguments.stream()
                        .skip(3)
                        .map(
                                host ->
                                        new InetSocketAddress(
                                                host, Integer.parseInt(arguments.get(2))))
                        .toList();
        if (role == MirrorCommand.LEAD) {
            standby.stop();
            if (primary.isEmpty()) {
                primary = Optional.of(new PrimaryServer(copy, epoch, tls, changed::release));
            }
            primary().lead(epoch, addresses);
        } else if (primary.isEmpty()) {
            standby.follow(epoch, addresses);
        } else {
            throw new IOException("this copy is the primary");
        }
    }

    private Path snapshotPath() {
        return directory.resolve("snapshot");
    }

    private void snapshot(Path file) throws IOException {
        synchronized (directory) {
            endSnapshot();
            snapshotFile = Optional.of(new DirectFile(snapshotPath(), endsOnlyTheSnapshot -> {}));
            FuseFile.mount(
                    file,
                    new SnapshotDevice(copy.snapshot(snapshotFile.get())),
                    List.of(FuseFile.buffer()));
        }
    }

    private void endSnapshot() throws IOException {
        synchronized (directory) {
            copy.endSnapshot();
            if (snapshotFile.isPresent()) {
                snapshotFile.get().close();
                snapshotFile = Optional.empty();
                Files.delete(snapshotPath());
            }
        }
    }

    private record SnapshotDevice(Snapshot snapshot) implements FuseFile.Device {
        @Override
        public long size() {
            return snapshot.size();
        }

        @Override
        public void read(long offset, ByteBuffer into) throws IOException {
            snapshot.read(offset, into);
        }

        @Override
        public void write(long offset, ByteBuffer from) throws IOException {
            snapshot.write(offset, from);
        }

        @Override
        public void flush() {
            // It does not outlive this process.
        }
    }
}
