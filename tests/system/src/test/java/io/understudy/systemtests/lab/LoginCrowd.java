package io.understudy.systemtests.lab;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.systemtests.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * People at one device who log in all the time: by PAP, and by PEAP with the client of
 * wpa_supplicant. Everything runs on the host of the thread that makes it.
 */
final class LoginCrowd implements AutoCloseable {

    static final String SECRET = "between-us";
    static final String USER = "alice";
    static final String PASSWORD = "right";

    private static final Duration LIMIT = Duration.ofSeconds(40);

    /** A tunnel that was half open is refused by the other node, and a supplicant begins anew. */
    private static final int MOST_TRIES = 3;

    /**
     * A login from its first request until the user was in.
     *
     * @param repeats how often the user's side began anew, as its tunnel was half open
     */
    record Login(boolean tunnelled, long beganNanos, Duration length, int repeats) {}

    private final StrictDevice device;
    private final long pauseNanos;
    private final Path network;
    private final DatagramSocket relay;
    private final Set<ByteBuffer> underWay = ConcurrentHashMap.newKeySet();
    private final ExecutorService passing = Executors.newCachedThreadPool();
    private final List<Thread> people = new ArrayList<>();
    private final Queue<Login> logins = new ConcurrentLinkedQueue<>();
    private final Queue<String> problems = new ConcurrentLinkedQueue<>();
    private volatile boolean stopping;

    /**
     * @param directory for the tunnel's settings
     * @param plain how many log in by PAP
     * @param tunnelled how many do by PEAP
     * @param pause between the logins of one of them
     */
    LoginCrowd(StrictDevice device, Path directory, int plain, int tunnelled, Duration pause)
            throws IOException {
        this.device = device;
        this.pauseNanos = pause.toNanos();
        this.network = directory.resolve("peap.conf");
        Files.writeString(
                network,
                """
                network={
                    key_mgmt=WPA-EAP
                    eap=PEAP
                    anonymous_identity="anonymous"
                    identity="%s"
                    password="%s"
                    phase2="auth=MSCHAPV2"
                }
                """
                        .formatted(USER, PASSWORD));
        relay = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        begin("relay", this::relay);
        for (int i = 0; i < plain; i++) {
            RadiusRequests requests = new RadiusRequests(new Random(i), SECRET);
            begin("plain-" + i, () -> logIn(false, () -> byPassword(requests)));
        }
        for (int i = 0; i < tunnelled; i++) {
            begin("tunnelled-" + i, () -> logIn(true, this::byTunnel));
        }
    }

    /** One try. */
    private interface Way {
        boolean isLetIn() throws IOException, InterruptedException;
    }

    private void begin(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        people.add(thread);
        thread.start();
    }

    private void logIn(boolean tunnelled, Way way) {
        try {
            while (!stopping) {
                long began = System.nanoTime();
                int tries = 1;
                boolean in = way.isLetIn();
                while (!in && tunnelled && tries < MOST_TRIES) {
                    tries++;
                    in = way.isLetIn();
                }
                Duration length = Duration.ofNanos(System.nanoTime() - began);
                if (in) {
                    logins.add(new Login(tunnelled, began, length, tries - 1));
                } else {
                    problems.add(Thread.currentThread().getName() + " was refused");
                }
                LockSupport.parkNanos(pauseNanos);
            }
        } catch (IOException e) {
            problems.add(e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean byPassword(RadiusRequests requests) throws IOException {
        byte[] authenticator = requests.authenticator();
        byte[] request =
                requests.login(
                        true,
                        authenticator,
                        RadiusRequests.text(Attribute.USER_NAME, USER),
                        requests.password(PASSWORD, authenticator));
        return device.ask(request)[0] == Packet.ACCESS_ACCEPT;
    }

    private boolean byTunnel() throws IOException, InterruptedException {
        Process client =
                new ProcessBuilder(
                                "eapol_test",
                                "-c",
                                network.toString(),
                                "-a",
                                "127.0.0.1",
                                "-p",
                                Integer.toString(relay.getLocalPort()),
                                "-s",
                                SECRET,
                                "-t",
                                Long.toString(LIMIT.toSeconds()))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        return client.waitFor() == 0;
    }

    /** The client repeats what the device is still asking about; that is no second question. */
    private void relay() {
        DatagramPacket datagram = new DatagramPacket(new byte[Packet.LONGEST], Packet.LONGEST);
        while (true) {
            try {
                datagram.setLength(Packet.LONGEST);
                relay.receive(datagram);
                byte[] request = Arrays.copyOf(datagram.getData(), datagram.getLength());
                InetAddress from = datagram.getAddress();
                int port = datagram.getPort();
                if (underWay.add(ByteBuffer.wrap(request))) {
                    passing.execute(() -> pass(request, from, port));
                }
            } catch (SocketException e) {
                return;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void pass(byte[] request, InetAddress from, int port) {
        try {
            byte[] answer = device.ask(request);
            relay.send(new DatagramPacket(answer, answer.length, from, port));
        } catch (IOException e) {
            problems.add(e.toString());
        } finally {
            underWay.remove(ByteBuffer.wrap(request));
        }
    }

    /** Waits until both kinds of logins go on after {@code nanos}. */
    void awaitLoginsAfter(long nanos) {
        for (boolean tunnelled : new boolean[] {false, true}) {
            Await.until(
                    "logins go on, tunnelled: " + tunnelled,
                    LIMIT,
                    () -> problems + " " + device.givenUp(),
                    () ->
                            logins.stream()
                                    .filter(login -> login.tunnelled() == tunnelled)
                                    .anyMatch(login -> login.beganNanos() - nanos > 0));
        }
    }

    /** Returns all logins so far. */
    List<Login> logins() {
        return List.copyOf(logins);
    }

    /** Returns refusals, and what no server has answered. */
    List<String> problems() {
        return List.copyOf(problems);
    }

    /** Lets each login that has begun come to its end. */
    @Override
    public void close() {
        stopping = true;
        Await.until(
                "each login ends", LIMIT, () -> people.stream().skip(1).noneMatch(Thread::isAlive));
        relay.close();
        passing.shutdownNow();
        try {
            passing.awaitTermination(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
