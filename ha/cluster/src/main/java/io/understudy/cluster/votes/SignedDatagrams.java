package io.understudy.cluster.votes;

import io.understudy.cluster.peer.Secret;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.os.io.Digests;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Mac;

/** The format of datagrams about leases: a kind, the content, and an HMAC over both names too. */
final class SignedDatagrams {

    /** No datagram is larger. */
    static final int MOST = 60_000;

    static final byte LIST = 1;
    static final byte ANSWER = 2;
    static final byte RENEWAL = 3;
    static final byte RENEWED = 4;

    private static final int SIGNATURE = 32;

    private final NodeName self;
    private final Mac mac;

    interface Content {
        void writeTo(DataOutputStream out) throws IOException;
    }

    SignedDatagrams(NodeConfiguration node, Secret secret) {
        self = node.name();
        mac = Digests.hmacSha256(secret.derive("lists 1 of cluster " + node.clusterName()));
    }

    /**
     * @throws IOException if it would be too large
     */
    ByteBuffer write(NodeName to, byte kind, Content content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.write(kind);
        content.writeTo(new DataOutputStream(bytes));
        bytes.write(sign(self, to, bytes.toByteArray()));
        if (bytes.size() > MOST) {
            throw new IOException("a datagram cannot hold " + bytes.size() + " bytes");
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    /** Returns kind and content if {@code from} has signed them for this member. */
    Optional<DataInputStream> read(NodeName from, ByteBuffer received) {
        int length = received.position() - SIGNATURE;
        if (length <= 0) {
            return Optional.empty();
        }
        byte[] content = Arrays.copyOf(received.array(), length);
        byte[] given = Arrays.copyOfRange(received.array(), length, received.position());
        return MessageDigest.isEqual(given, sign(from, self, content))
                ? Optional.of(new DataInputStream(new ByteArrayInputStream(content)))
                : Optional.empty();
    }

    private synchronized byte[] sign(NodeName from, NodeName to, byte[] content) {
        mac.update((from + ">" + to + " ").getBytes(StandardCharsets.UTF_8));
        return mac.doFinal(content);
    }
}
