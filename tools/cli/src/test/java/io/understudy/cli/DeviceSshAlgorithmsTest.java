package io.understudy.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceKey;
import io.understudy.devices.speak.DeviceTroubleException;
import io.understudy.devices.speak.SshDoor;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The devices daemon runs on this module's class path, which includes Bouncy Castle. */
class DeviceSshAlgorithmsTest {

    private static final int TIMEOUT_MILLIS = 60_000;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bouncyCastleAddsNoAlgorithmsSoAcceptedHostKeysStayValid(boolean oldAlgorithms)
            throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                SshDoor ssh = new SshDoor()) {
            FutureTask<String> proposal = new FutureTask<>(() -> readProposal(server));
            new Thread(proposal).start();
            HiddenWord none = new HiddenWord("");
            DeviceKey key =
                    new DeviceKey.ShellUser(
                            "ops", new HiddenWord("secret"), none, none, "", oldAlgorithms);
            DeviceAccess device =
                    new DeviceAccess(
                            "floor-1",
                            "127.0.0.1",
                            server.getLocalPort(),
                            "",
                            key,
                            Duration.ofMillis(TIMEOUT_MILLIS),
                            StandardCharsets.UTF_8);

            assertThrows(DeviceTroubleException.class, () -> ssh.open(device));

            String offered = proposal.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            assertEquals(
                    List.of("rsa-sha2-512"),
                    Stream.of("rsa-sha2-512", "ssh-ed25519", "sntrup", "mlkem")
                            .filter(offered::contains)
                            .toList());
        }
    }

    /** Returns the client's KEXINIT packet, and disconnects. */
    private static String readProposal(ServerSocket server) throws IOException {
        try (Socket client = server.accept()) {
            client.setSoTimeout(TIMEOUT_MILLIS);
            client.getOutputStream().write("SSH-2.0-test\r\n".getBytes(StandardCharsets.US_ASCII));
            DataInputStream in = new DataInputStream(client.getInputStream());
            while (in.readByte() != '\n') {
                // Skips the client's version.
            }
            return new String(in.readNBytes(in.readInt()), StandardCharsets.ISO_8859_1);
        }
    }
}
