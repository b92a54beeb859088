package io.understudy.host.guard;

import io.understudy.core.address.WireReport;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.address.VirtualAddress;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.lease.LeaseRenewal;
import io.understudy.core.lease.ListNumber;
import io.understudy.core.lease.RenewalOrder;
import io.understudy.core.node.NodeName;
import io.understudy.core.time.Moment;
import io.understudy.host.process.ChildKind;
import io.understudy.os.process.ProcessId;
import io.understudy.os.threads.Threads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Unix domain socket on which the app server speaks to its guard. One connection at a time;
 * when it closes, for whatever reason, the guard kills all children. The app server sends lines,
 * one command each, UTF-8:
 *
 * <pre>
 * lease INSTANCE EPOCH VALID_UNTIL_NANOS   on System.nanoTime's clock; 0: no lease
 * child INSTANCE PID START_TICKS KIND      KIND: leased | bound
 * kind PID KIND
 * gone PID
 * alive                                    several times a second
 * group INSTANCE NAME KIND                 an enclosure: what lives in it is a child; NAME: the
 *                                          directory of a control group, or a mark
 * ungroup NAME
 * addresses INSTANCE ADDRESS/PREFIX@DEVICE,... [refuse]   to be here while the lease holds
 * noaddresses INSTANCE
 * announce INSTANCE                        its addresses again, at once
 * probe ADDRESS/PREFIX@DEVICE,...          they are about to come: ask the wire who has them
 * ports INSTANCE PORT,...                  open to other hosts only while the lease holds
 * noports INSTANCE
 * look                                     answered: what was heard on the wire
 * freezelimit INSTANCE MILLIS              freeze it at the deadline, for so long; 0: kill it
 * freeze ID INSTANCE                       ends its lease; answered: a {@link FreezeStatus}
 * thaw ID INSTANCE                         answered: true or false
 * discard INSTANCE                         kills it if it is frozen
 * voters NAME=ADDRESS,...                  the other voters
 * delegate INSTANCE LIFE LIST LENGTH RIGHT DEADLINE UNTIL   a {@link RenewalOrder}, in nanoseconds
 * deadlines ID                             answered: INSTANCE=NANOS,... of the guard's renewals
 * </pre>
 *
 * The guard answers a new connection with {@code ready} and {@link #VERSION}, {@code look} with the
 * lines of a {@link WireReport}, and a command that has an ID with {@code answer ID TEXT}. It
 * answers {@code lease} with {@code frozen INSTANCE EPOCH} if that came too late, or if the guard
 * has ended that tenure itself.
 */
public final class GuardSocket implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(GuardSocket.class.getName());

    /** The kernel's limit for the path of a Unix domain socket (sun_path), less the final zero. */
    public static final int LONGEST_PATH = 107;

    /** The second line of a guard that knows the commands from {@code freezelimit} on. */
    public static final String VERSION = "version 2";

    /** No lease is this long; a later end means that the two clocks differ. */
    private static final long LONGEST_LEASE_NANOS = 3_600_000_000_000L;

    private final Guard guard;
    private final LongSupplier nanos;
    private final Path path;
    private final ServerSocketChannel server;
    private final Thread thread;
    private volatile Renewer renewer = (voters, due) -> {};
    private volatile String renewalProblem = "";
    private Map<NodeName, String> voters = Map.of();

    /** Sends the guard's renewals. */
    public interface Renewer {

        /**
         * Tells of an order. Must not block.
         *
         * @param voters the other voters' addresses
         * @param due when the order needs a renewal at the earliest
         */
        void ordered(Map<NodeName, String> voters, Moment due);
    }

    /**
     * Binds the socket and starts to listen, on a thread named {@code guard-socket}.
     *
     * @param path where; an old socket there is replaced
     * @throws IOException if it cannot be bound
     */
    public GuardSocket(Guard guard, Path path, LongSupplier nanos) throws IOException {
        this.guard = guard;
        this.nanos = nanos;
        this.path = path;
        Files.deleteIfExists(path);
        server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(path), 1);
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
        thread = Threads.create("guard-socket", this::serve);
        thread.setPriority(Thread.MAX_PRIORITY);
        thread.start();
    }

    /** Names what sends the renewals; without one, leases end while the app server stands still. */
    public void renewBy(Renewer sender) {
        renewer = sender;
    }

    /** Records why renewals cannot be sent, for the app server to raise an alarm. */
    public void cannotRenew(String why) {
        renewalProblem = why;
    }

    private void serve() {
        while (server.isOpen()) {
            try (SocketChannel connection = server.accept()) {
                converse(connection);
            } catch (ClosedChannelException closed) {
                return;
            } catch (IOException e) {
                LOG.log(System.Logger.Level.WARNING, "the guard's socket failed: " + path, e);
            }
        }
    }

    private void converse(SocketChannel connection) {
        try {
            guard.connectionOpened();
            connection.write(
                    ByteBuffer.wrap(("ready\n" + VERSION + "\n").getBytes(StandardCharsets.UTF_8)));
            BufferedReader lines =
                    new BufferedReader(
                            new InputStreamReader(
                                    Channels.newInputStream(connection), StandardCharsets.UTF_8),
                            1024);
            String line;
            while ((line = lines.readLine()) != null) {
                for (String answer : obey(line, nanos.getAsLong())) {
                    connection.write(
                            ByteBuffer.wrap((answer + "\n").getBytes(StandardCharsets.UTF_8)));
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "the server''s line to its guard broke: {0}",
                    e.getMessage());
        } catch (RuntimeException e) {
            // The next server needs a guard as well: this thread goes on, whatever went wrong.
            LOG.log(System.Logger.Level.ERROR, "the guard failed at what the server said", e);
        } finally {
            guard.connectionClosed();
        }
    }

    /**
     * Obeys one line.
     *
     * @return the lines to answer; mostly none
     * @throws IllegalArgumentException if it is none of the commands
     */
    List<String> obey(String line, long nowNanos) {
        guard.heard();
        String[] words = line.split(" ");
        switch (words[0] + "/" + (words.length - 1)) {
            case "lease/3" -> {
                Epoch epoch = new Epoch(Long.parseLong(words[2]));
                if (guard.lease(InstanceName.of(words[1]), epoch, validity(words[3], nowNanos))) {
                    return List.of("frozen " + words[1] + " " + epoch);
                }
            }
            case "freezelimit/2" ->
                    guard.freezeLimit(
                            InstanceName.of(words[1]), Duration.ofMillis(Long.parseLong(words[2])));
            case "freeze/2" -> {
                return answer(words, guard.freeze(InstanceName.of(words[2])));
            }
            case "thaw/2" -> {
                return answer(words, guard.thaw(InstanceName.of(words[2])));
            }
            case "discard/1" -> guard.discard(InstanceName.of(words[1]));
            case "voters/1" ->
                    voters =
                            Stream.of(words[1].split(","))
                                    .map(one -> one.split("=", 2))
                                    .collect(
                                            Collectors.toMap(
                                                    one -> NodeName.of(one[0]), one -> one[1]));
            case "delegate/7" -> delegate(words, nowNanos);
            case "deadlines/1" -> {
                return answer(
                        words,
                        guard.renewedDeadlines().entrySet().stream()
                                .map(one -> one.getKey() + "=" + one.getValue())
                                .collect(Collectors.joining(",")));
            }
            case "child/4" ->
                    guard.child(
                            InstanceName.of(words[1]),
                            new ProcessId(Long.parseLong(words[2]), Long.parseLong(words[3])),
                            ChildKind.of(words[4]));
            case "kind/2" -> guard.kind(Long.parseLong(words[1]), ChildKind.of(words[2]));
            case "alive/0" -> guard.watchFromNow();
            case "gone/1" -> guard.gone(Long.parseLong(words[1]));
            case "group/3" ->
                    guard.group(InstanceName.of(words[1]), words[2], ChildKind.of(words[3]));
            case "addresses/2", "addresses/3" -> {
                InstanceName instance = InstanceName.of(words[1]);
                List<VirtualAddress> wanted = addresses(words[2]);
                List<IpAddress> refusing =
                        words.length > 3
                                ? wanted.stream().map(VirtualAddress::address).toList()
                                : List.of();
                guard.noted(
                        () -> {
                            guard.ports().refuseNew(instance, refusing);
                            guard.addresses().serve(instance, wanted);
                        });
            }
            case "noaddresses/1" ->
                    guard.noted(
                            () -> {
                                guard.addresses().release(InstanceName.of(words[1]));
                                // A connection that is begun before that hears nothing for a
                                // second.
                                guard.ports().refuseLeft();
                            });
            case "announce/1" ->
                    guard.noted(() -> guard.addresses().announceAgain(InstanceName.of(words[1])));
            case "probe/1" -> guard.noted(() -> guard.addresses().probe(addresses(words[1])));
            case "ports/2" -> {
                List<Integer> ports = Stream.of(words[2].split(",")).map(Integer::valueOf).toList();
                guard.noted(() -> guard.ports().guard(InstanceName.of(words[1]), ports));
            }
            case "noports/1" ->
                    guard.noted(() -> guard.ports().guard(InstanceName.of(words[1]), List.of()));
            case "look/0" -> {
                return guard.heardOnTheWire(renewalProblem).lines();
            }
            case "ungroup/1" -> guard.ungroup(words[1]);
            default -> throw new IllegalArgumentException("no such command: '" + line + "'");
        }
        return List.of();
    }

    private static List<String> answer(String[] command, Object text) {
        return List.of("answer " + command[1] + " " + text);
    }

    private void delegate(String[] words, long nowNanos) {
        long[] numbers = Stream.of(words).skip(2).mapToLong(Long::parseLong).toArray();
        RenewalOrder order =
                new RenewalOrder(
                        InstanceName.of(words[1]),
                        new LeaseRenewal.Entry(
                                new ListNumber(numbers[0], numbers[1]),
                                Duration.ofNanos(numbers[2])),
                        Duration.ofNanos(numbers[3]),
                        new Moment(numbers[4]),
                        new Moment(validity(words[7], nowNanos)));
        guard.delegate(order);
        renewer.ordered(voters, order.deadline().minus(order.right().dividedBy(2)));
    }

    private static List<VirtualAddress> addresses(String word) {
        return Stream.of(word.split(","))
                .map(one -> one.replace("@", " dev "))
                .map(
                        one ->
                                VirtualAddress.parse(one)
                                        .orElseThrow(
                                                () ->
                                                        new IllegalArgumentException(
                                                                "no address: '" + one + "'")))
                .toList();
    }

    private static long validity(String word, long nowNanos) {
        long until = Long.parseLong(word);
        if (until != 0 && until - nowNanos > LONGEST_LEASE_NANOS) {
            throw new IllegalArgumentException(
                    "a lease that ends in more than an hour: the clocks differ");
        }
        return until;
    }

    /** Stops listening and removes the socket. */
    @Override
    public void close() {
        try {
            server.close();
            Files.deleteIfExists(path);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot remove " + path, e);
        }
    }
}
