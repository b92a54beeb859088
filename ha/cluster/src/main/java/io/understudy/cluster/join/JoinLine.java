package io.understudy.cluster.join;

import io.understudy.cluster.peer.PeerJson;
import io.understudy.cluster.tls.MemberTls;
import io.understudy.core.join.JoinCode;
import io.understudy.core.node.NodeName;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.net.ssl.SSLSocket;

/**
 * The connection between a host that joins and the one that invited it. Both prove by their
 * certificates that they know the same code, so nobody in the middle hears or changes anything.
 */
final class JoinLine {

    private static final int ROUNDS = 100_000;
    private static final int KEY_BITS = 256;
    private static final byte[] SALT = "understudy join 1".getBytes(StandardCharsets.US_ASCII);
    private static final int MOST = 8 << 20;

    private final DataInputStream in;
    private final DataOutputStream out;

    private JoinLine(SSLSocket socket) throws IOException {
        this.in = new DataInputStream(socket.getInputStream());
        this.out = new DataOutputStream(socket.getOutputStream());
    }

    /** What the host that invites says first. */
    record Offer(String cluster, List<Place> places) {}

    /** A member that the cluster waits for, without anything that is secret. */
    record Place(String name, String role, String address) {}

    /** Which of them the other host is. */
    record Claim(String name) {}

    /**
     * What makes it that member.
     *
     * @param refusal why not; null if it is welcome, and then the rest is there
     * @param files restored from a cluster backup
     */
    record Welcome(
            String refusal, Map<String, String> nodeFile, String secret, List<HostFile> files) {}

    /** Says that everything is on the new member's disk. */
    record Done(String name) {}

    /** Returns what proves a host that knows the code. */
    static MemberTls proof(JoinCode code, NodeName self) {
        try {
            PBEKeySpec spec = new PBEKeySpec(code.letters().toCharArray(), SALT, ROUNDS, KEY_BITS);
            byte[] key =
                    SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512")
                            .generateSecret(spec)
                            .getEncoded();
            return new MemberTls(key, Optional.empty(), self);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has PBKDF2 with HMAC-SHA-512", e);
        }
    }

    /**
     * Begins at the side that called.
     *
     * @throws MemberTls.StrangerException if the other side does not know the code
     */
    static JoinLine call(MemberTls proof, Socket plain) throws IOException {
        SSLSocket socket = proof.call(plain);
        proof.peer(socket);
        return new JoinLine(socket);
    }

    /** Begins at the side that was called; see {@link #call}. */
    static JoinLine answer(MemberTls proof, Socket plain) throws IOException {
        SSLSocket socket = proof.answer(plain);
        proof.peer(socket);
        return new JoinLine(socket);
    }

    void say(Object what) throws IOException {
        byte[] bytes = PeerJson.write(what);
        out.writeInt(bytes.length);
        out.write(bytes);
        out.flush();
    }

    <T> T hear(Class<T> type) throws IOException {
        int length = in.readInt();
        if (length <= 0 || length > MOST) {
            throw new IOException("a message of " + length + " bytes");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return PeerJson.read(bytes, type);
    }
}
