package io.understudy.cluster.join;

import io.understudy.cluster.join.JoinLine.Claim;
import io.understudy.cluster.join.JoinLine.Done;
import io.understudy.cluster.join.JoinLine.Offer;
import io.understudy.cluster.join.JoinLine.Place;
import io.understudy.cluster.join.JoinLine.Welcome;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.tls.MemberTls;
import io.understudy.core.join.JoinCode;
import io.understudy.core.join.OpenSeat;
import io.understudy.core.node.NodeName;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The door at which other hosts become members, open as long as somebody waits beside it. Each seat
 * is taken once. One host is served at a time, and a stranger is followed by a pause: so a code
 * cannot be guessed, and wrong tries never void it.
 */
public final class Invitation implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Invitation.class.getName());
    private static final int SPEAKING_MILLIS = 20_000;

    /** Longer than any host needs: whoever drips bytes must not keep the others out. */
    private static final int VISIT_SECONDS = 30;

    private static final int LOOK_MILLIS = 500;
    private static final long PAUSE_MILLIS = 500;
    private static final int BACKLOG = 8;

    private final ScheduledExecutorService timer = Threads.scheduler("understudy-invitation");
    private final ServerSocket door;
    private final String cluster;
    private final String secret;
    private final MemberTls proof;
    private final List<OpenSeat> free;
    private final LongSupplier nanos;
    private Function<String, List<HostFile>> files = name -> List.of();

    /** The connection of the host that is served now, or was last. */
    private volatile Socket visitor = new Socket();

    /**
     * Binds the port.
     *
     * @param code that the other hosts will know
     * @param self who invites
     * @param seats the members that are waited for
     * @param secret the cluster's, as it stands in this node's file
     * @param nanos monotonic clock
     * @throws IOException if the port cannot be bound
     */
    public Invitation(
            InetSocketAddress at,
            JoinCode code,
            NodeName self,
            String cluster,
            List<OpenSeat> seats,
            String secret,
            LongSupplier nanos)
            throws IOException {
        this.cluster = cluster;
        this.secret = secret;
        this.free = new ArrayList<>(seats);
        this.nanos = nanos;
        this.proof = JoinLine.proof(code, self);
        this.door = new ServerSocket();
        try {
            door.setReuseAddress(true);
            door.bind(at, BACKLOG);
            door.setSoTimeout(LOOK_MILLIS);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Hands each member these files when it joins. To be called before {@link #await}. */
    public void offerFiles(Function<String, List<HostFile>> byMember) {
        files = byMember;
    }

    /**
     * Lets hosts in until all seats are taken.
     *
     * @param limit how long the code is good
     * @param joined hears of each seat that is taken
     * @return the seats that are still free
     */
    public List<OpenSeat> await(Duration limit, Consumer<OpenSeat> joined) throws IOException {
        long began = nanos.getAsLong();
        while (!free.isEmpty() && nanos.getAsLong() - began < limit.toNanos()) {
            try (Socket plain = door.accept()) {
                visitor = plain;
                if (!door.isClosed()) {
                    serve(plain, joined);
                }
            } catch (SocketTimeoutException nobody) {
                // Looks at the clock, and goes on.
                continue;
            }
        }
        return List.copyOf(free);
    }

    private void serve(Socket plain, Consumer<OpenSeat> joined) {
        try {
            Future<?> end =
                    timer.schedule(
                            () -> ResourceStack.closeQuietly(plain),
                            VISIT_SECONDS,
                            TimeUnit.SECONDS);
            try {
                talk(plain, joined);
            } finally {
                end.cancel(false);
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "The host at " + plain.getRemoteSocketAddress() + " did not join",
                    e);
            pause();
        }
    }

    private void talk(Socket plain, Consumer<OpenSeat> joined) throws IOException {
        plain.setSoTimeout(SPEAKING_MILLIS);
        JoinLine line = JoinLine.answer(proof, plain);
        line.say(
                new Offer(
                        cluster,
                        free.stream()
                                .map(s -> new Place(s.name(), s.role(), s.address()))
                                .toList()));
        String name = line.hear(Claim.class).name();
        OpenSeat seat = free.stream().filter(s -> s.name().equals(name)).findFirst().orElse(null);
        if (seat == null) {
            line.say(new Welcome(name + " is not expected to join here.", Map.of(), "", List.of()));
            return;
        }
        boolean witness = seat.role().equals("witness");
        String told = witness ? Secret.forWitness(secret) : secret;
        line.say(new Welcome(null, seat.nodeFile(), told, files.apply(name)));
        // Only then is the seat taken: who was cut off before may come again.
        line.hear(Done.class);
        free.remove(seat);
        joined.accept(seat);
        line.say(new Done(name));
    }

    private synchronized void pause() {
        try {
            wait(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Frees the port and ends a visit; the code is worth nothing from then on. */
    @Override
    public void close() throws IOException {
        timer.shutdownNow();
        door.close();
        ResourceStack.closeQuietly(visitor);
    }
}
