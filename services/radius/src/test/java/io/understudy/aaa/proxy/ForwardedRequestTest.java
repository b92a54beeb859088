package io.understudy.aaa.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.aaa.packet.Packet;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

class ForwardedRequestTest {
    private static final byte[] SECRET = "shared-by-both".getBytes(UTF_8);

    @Test
    void aServerThatHasSignedAnAcceptMustSignTheNext() throws Exception {
        ProxySettings.Server server =
                new ProxySettings.Server(
                        "home",
                        "127.0.0.1",
                        1812,
                        1813,
                        SECRET,
                        Optional.empty(),
                        Duration.ofSeconds(4),
                        false,
                        new AtomicBoolean());
        assertEquals(Optional.empty(), problemOfAccept(server, false));
        assertEquals(Optional.empty(), problemOfAccept(server, true));
        assertTrue(problemOfAccept(server, false).orElseThrow().contains("Message-Authenticator"));
    }

    private static Optional<String> problemOfAccept(ProxySettings.Server server, boolean signed)
            throws Exception {
        ForwardedRequest request =
                ForwardedRequest.of(
                        server, Packet.ACCESS_REQUEST, List.of(), null, new SecureRandom());
        byte[] sent = request.encode(7);
        ByteBuffer response = ByteBuffer.allocate(signed ? 38 : 20);
        response.put((byte) Packet.ACCESS_ACCEPT)
                .put((byte) 7)
                .putShort((short) response.capacity())
                .put(sent, 4, 16);
        if (signed) {
            Mac mac = Mac.getInstance("HmacMD5");
            mac.init(new SecretKeySpec(SECRET, "HmacMD5"));
            response.put((byte) 80).put((byte) 18);
            response.put(mac.doFinal(response.array()));
        }
        MessageDigest digest = MessageDigest.getInstance("MD5");
        digest.update(response.array());
        return request.problemOf(sent, Packet.read(response.put(4, digest.digest(SECRET)).clear()));
    }
}
