package io.understudy.node.pairing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.join.Joining;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.join.JoinCode;
import io.understudy.core.join.JoinDoor;
import io.understudy.core.join.OpenSeat;
import io.understudy.core.view.InvitationView;
import io.understudy.node.face.RefusedException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InvitationsTest {

    private static final String SECRET = "0123456789abcdef".repeat(4);
    private static final NodeConfiguration ALPHA =
            NodeFile.read(
                            Map.of(
                                    "node.name", "alpha",
                                    "node.role", "primary",
                                    "node.address", "127.87.0.1",
                                    "cluster.name", "campus",
                                    "cluster.members",
                                            "alpha@127.87.0.1,beta@127.87.0.2,witness@127.87.0.3",
                                    "cluster.port", "24871"))
                    .orThrow();

    @TempDir Path directory;
    private Invitations invitations;

    @BeforeEach
    void open() throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), SECRET + "\n");
        invitations = new Invitations(ALPHA, secret, Clock.systemDefaultZone(), System::nanoTime);
    }

    @AfterEach
    void close() {
        invitations.close();
    }

    private static Joining knock(InvitationView view) throws IOException {
        String[] words = view.line().split(" ");
        return new Joining(
                new InetSocketAddress("127.87.0.1", JoinDoor.port(24871)),
                JoinCode.typed(words[2]).orElseThrow());
    }

    @Test
    void aHostThatComesByTheLineIsShown() throws Exception {
        InvitationView shown = invitations.invite(OpenSeat.besides(ALPHA));
        assertTrue(shown.line().endsWith(" --at 127.87.0.1:24875"), shown.line());
        assertNull(shown.guests().get(0).joined());
        try (Joining beta = knock(shown)) {
            Joining.Membership told = beta.take("beta");
            assertEquals(SECRET, told.secret());
            assertEquals("127.87.0.2", told.nodeFile().get("node.address"));
            beta.done("beta");
        }
        InvitationView after = invitations.view().orElseThrow();
        assertNotNull(after.guests().get(0).joined());
        assertTrue(after.leftMillis() > 0, "the witness is still waited for");
    }

    @Test
    void aNewLineMakesTheFormerOneVoid() throws Exception {
        InvitationView former = invitations.invite(OpenSeat.besides(ALPHA));
        invitations.invite(OpenSeat.besides(ALPHA));
        assertThrows(IOException.class, () -> knock(former).close());
        invitations.end();
        assertEquals(0, invitations.view().orElseThrow().leftMillis());
        assertThrows(IOException.class, () -> knock(former).close());
    }

    @Test
    void twoCannotInviteAtOnceOnOneHost() throws Exception {
        invitations.invite(OpenSeat.besides(ALPHA));
        try (Invitations command =
                new Invitations(
                        ALPHA,
                        directory.resolve("secret"),
                        Clock.systemDefaultZone(),
                        System::nanoTime)) {
            RefusedException refused =
                    assertThrows(
                            RefusedException.class, () -> command.invite(OpenSeat.besides(ALPHA)));
            assertTrue(
                    refused.next().toString().contains("understudy cluster invite"),
                    refused::toString);
        }
    }
}
