package io.understudy.cluster.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.tls.MemberTls.StrangerException;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.join.JoinCode;
import io.understudy.core.join.OpenSeat;
import io.understudy.core.node.NodeName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JoiningTest {

    private static final String MEMBERS = "what only members know";
    private static final String SECRET = MEMBERS + "\nnodes " + "5a".repeat(32);
    private static final OpenSeat BETA = seat("beta", "secondary", "127.85.0.2");
    private static final OpenSeat WITNESS = seat("witness", "witness", "127.85.0.3");
    private static final JoinCode CODE = code(1);

    private final List<OpenSeat> joined = new CopyOnWriteArrayList<>();
    private InetSocketAddress at;
    private Invitation invitation;
    private CompletableFuture<List<OpenSeat>> left;

    private static OpenSeat seat(String name, String role, String address) {
        return new OpenSeat(name, role, address, Map.of("node.name", name));
    }

    private static JoinCode code(int random) {
        return JoinCode.of(IpAddress.parse("127.85.0.1").orElseThrow(), new byte[] {(byte) random});
    }

    @BeforeEach
    void invite() throws IOException {
        try (ServerSocket free = new ServerSocket()) {
            free.bind(new InetSocketAddress("127.85.0.1", 0));
            at = new InetSocketAddress("127.85.0.1", free.getLocalPort());
        }
        invitation =
                new Invitation(
                        at,
                        CODE,
                        NodeName.of("alpha"),
                        "campus",
                        List.of(BETA, WITNESS),
                        SECRET,
                        System::nanoTime);
        left =
                CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                return invitation.await(Duration.ofSeconds(60), joined::add);
                            } catch (IOException closed) {
                                return List.of();
                            }
                        });
    }

    @AfterEach
    void close() throws IOException {
        invitation.close();
    }

    private void join(OpenSeat seat) throws IOException {
        try (Joining joining = new Joining(at, CODE)) {
            assertEquals("campus", joining.cluster());
            Joining.Membership told = joining.take(seat.name());
            assertEquals(seat.nodeFile(), told.nodeFile());
            assertEquals(seat.equals(WITNESS) ? MEMBERS : SECRET, told.secret());
            joining.done(seat.name());
        }
    }

    @Test
    void eachSeatIsTakenOnceAndThenTheDoorIsShut() throws Exception {
        join(BETA);
        try (Joining late = new Joining(at, CODE)) {
            assertEquals(List.of("witness"), late.seats().stream().map(OpenSeat::name).toList());
            IOException taken = assertThrows(IOException.class, () -> late.take("beta"));
            assertEquals("beta is not expected to join here.", taken.getMessage());
        }
        join(WITNESS);
        assertEquals(List.of(), left.get(20, TimeUnit.SECONDS));
        assertEquals(List.of(BETA, WITNESS), joined);
    }

    @Test
    void anotherCodeIsRefusedAndVoidsNothing() throws Exception {
        assertThrows(StrangerException.class, () -> new Joining(at, code(2)).close());
        assertTrue(joined.isEmpty());
        join(BETA);
    }

    @Test
    void closingTheDoorEndsTheVisitUnderWay() throws Exception {
        try (Joining visit = new Joining(at, CODE)) {
            invitation.close();
            // Otherwise it would wait ten seconds for the visitor's next word.
            assertEquals(List.of(), left.get(5, TimeUnit.SECONDS));
            assertThrows(IOException.class, () -> visit.take("beta"));
        }
        assertTrue(joined.isEmpty());
    }

    @Test
    void whoWasCutOffMayComeAgain() throws Exception {
        try (Joining cut = new Joining(at, CODE)) {
            cut.take("beta");
        }
        join(BETA);
        assertEquals(List.of(BETA), joined);
    }
}
