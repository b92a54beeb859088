package io.understudy.node.pairing;

import io.understudy.cluster.join.Invitation;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.parse.SavedText;
import io.understudy.core.join.JoinCode;
import io.understudy.core.join.JoinDoor;
import io.understudy.core.join.OpenSeat;
import io.understudy.core.view.InvitationView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.os.io.ResourceStack;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.function.LongSupplier;

/**
 * Lets hosts in while a person looks on in the browser, as {@code understudy cluster invite} does
 * beside a terminal. The door is open only as long as somebody is waited for, an hour at most.
 */
public final class Invitations implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(Invitations.class.getName());
    private static final Duration HOUR = Duration.ofHours(1);
    private static final int RANDOM_BYTES = 16;

    private final NodeConfiguration node;
    private final Path secretFile;
    private final Clock wall;
    private final LongSupplier nanos;
    private final ExecutorService thread = Threads.blocking("understudy-invites", 1);
    private Opened newest;

    /**
     * @param secretFile has the cluster's secret, which a host gets that proves the code
     */
    public Invitations(NodeConfiguration node, Path secretFile, Clock wall, LongSupplier nanos) {
        this.node = node;
        this.secretFile = secretFile;
        this.wall = wall;
        this.nanos = nanos;
    }

    /** An invitation with what has come of it. */
    private final class Opened {

        private final Invitation door;
        private final String line;
        private final List<OpenSeat> seats;
        private final String until = said(HOUR);
        private final long end = nanos.getAsLong() + HOUR.toNanos();
        private final Map<String, String> joined = new ConcurrentHashMap<>();
        private volatile boolean over;
        private volatile String problem;

        Opened(Invitation door, String line, List<OpenSeat> seats) {
            this.door = door;
            this.line = line;
            this.seats = seats;
        }

        void receive() {
            try (door) {
                door.await(HOUR, seat -> joined.put(seat.name(), said(Duration.ZERO)));
            } catch (IOException e) {
                if (!over) {
                    LOG.log(System.Logger.Level.WARNING, "The invitation ended", e);
                    problem = Trouble.of(e).toString();
                }
            } finally {
                over = true;
            }
        }

        InvitationView view() {
            long left = over ? 0 : Math.max(0, (end - nanos.getAsLong()) / 1_000_000);
            return new InvitationView(
                    line,
                    until,
                    left,
                    seats.stream()
                            .map(
                                    s ->
                                            new InvitationView.Guest(
                                                    s.name(),
                                                    s.role(),
                                                    s.address(),
                                                    joined.get(s.name())))
                            .toList(),
                    problem);
        }

        void end() {
            over = true;
            ResourceStack.closeQuietly(door);
        }
    }

    private String said(Duration later) {
        return OffsetDateTime.now(wall).plus(later).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Opens the door for these members; one that is open is closed before. */
    synchronized InvitationView invite(List<OpenSeat> seats) throws RefusedException {
        end();
        byte[] random = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(random);
        JoinCode code = JoinCode.of(IpAddress.parse(node.address()).orElseThrow(), random);
        int port = JoinDoor.port(node.clusterPort());
        try {
            byte[] secret = SavedText.secret(Files.readAllBytes(secretFile));
            Invitation door =
                    new Invitation(
                            new InetSocketAddress(node.address(), port),
                            code,
                            node.name(),
                            node.clusterName(),
                            seats,
                            new String(secret, StandardCharsets.UTF_8),
                            nanos);
            newest = new Opened(door, JoinDoor.line(code, node), seats);
            thread.execute(newest::receive);
            return newest.view();
        } catch (IOException e) {
            throw new RefusedException(
                    ErrorCode.REFUSED,
                    Phrase.of("cannot-let-hosts-in", node.name(), port, Trouble.describe(e)),
                    Phrase.of("if-understudy-setup-or"));
        }
    }

    /** Returns the newest one, open or not. */
    synchronized Optional<InvitationView> view() {
        return Optional.ofNullable(newest).map(Opened::view);
    }

    /** Closes the door. */
    synchronized void end() {
        if (newest != null) {
            newest.end();
        }
    }

    @Override
    public void close() {
        end();
        thread.shutdownNow();
    }
}
