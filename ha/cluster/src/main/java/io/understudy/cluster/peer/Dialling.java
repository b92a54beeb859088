package io.understudy.cluster.peer;

import io.understudy.cluster.tls.MemberTls;
import io.understudy.core.node.NodeName;
import io.understudy.os.io.ResourceStack;
import io.understudy.text.Phrase;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/**
 * Opens encrypted connections to other members, and finds out that it is them. Blocks.
 *
 * @param introduction what is said of this member, {@link Introduction#encoded}
 */
record Dialling(MemberTls tls, Function<NodeName, String> introduction) {

    private static final int CONNECT_MILLIS = 1_000;
    private static final int GREETING_MILLIS = 2_000;
    private static final int BUFFER = 64 * 1024;

    /**
     * An open connection whose ends know one another.
     *
     * @param plain the socket below: closing it ends everything at once
     * @param node whether the other end has what only nodes have
     */
    record Connection(Socket plain, DataInputStream in, DataOutputStream out, boolean node) {

        void close() {
            ResourceStack.closeQuietly(plain);
        }
    }

    /**
     * Connects and greets.
     *
     * @throws PeerException with the reason; nothing was asked then
     */
    Connection open(NodeName peer, String host, int port) {
        Phrase target = Phrase.of("peer.address-port", host, port);
        Socket plain = new Socket();
        try {
            plain.setTcpNoDelay(true);
            plain.connect(new InetSocketAddress(host, port), CONNECT_MILLIS);
        } catch (IOException e) {
            ResourceStack.closeQuietly(plain);
            throw new PeerException(
                    PeerException.Kind.NOT_CONNECTED,
                    Phrase.of("peer.not-connected", peer, target, reason(e)),
                    e);
        }
        try {
            return greet(peer, target, plain);
        } catch (IOException e) {
            ResourceStack.closeQuietly(plain);
            throw PeerException.noHandshake(peer, target, reason(e), e);
        } catch (PeerException e) {
            ResourceStack.closeQuietly(plain);
            throw e;
        }
    }

    private Connection greet(NodeName peer, Phrase target, Socket plain) throws IOException {
        plain.setSoTimeout(GREETING_MILLIS);
        SSLSocket socket = encrypted(peer, target, plain);
        NodeName who = who(peer, socket);
        if (!who.equals(peer)) {
            throw new PeerException(
                    PeerException.Kind.REFUSED, Phrase.of("peer.other-member", target, who, peer));
        }
        DataInputStream in =
                new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER));
        DataOutputStream out =
                new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), BUFFER));
        Frame.of(Frame.Kind.HELLO, Frame.READS_CODES, introduction.apply(peer)).write(out);
        out.flush();
        Frame answer = Frame.read(in);
        if (answer.kind() != Frame.Kind.WELCOME) {
            throw stranger(Phrase.of("peer.refused-as-stranger", peer), null);
        }
        plain.setSoTimeout(0);
        return new Connection(plain, in, out, tls.isNode(socket));
    }

    private SSLSocket encrypted(NodeName peer, Phrase target, Socket plain) throws IOException {
        try {
            return tls.call(plain);
        } catch (SSLException e) {
            if (e.getCause() instanceof IOException) {
                // Cut, not misunderstood.
                throw e;
            }
            throw new PeerException(
                    PeerException.Kind.NOT_AUTHENTIC,
                    Phrase.of("peer.not-encrypted", peer, target, e),
                    e);
        }
    }

    private NodeName who(NodeName peer, SSLSocket socket) throws IOException {
        try {
            return tls.peer(socket);
        } catch (MemberTls.StrangerException e) {
            throw stranger(Phrase.of("peer.not-authentic", peer), e);
        }
    }

    private PeerException stranger(Phrase what, Throwable cause) {
        return new PeerException(
                PeerException.Kind.NOT_AUTHENTIC, Phrase.of("peer.compare-secret", what), cause);
    }

    private static String reason(IOException e) {
        return e.getMessage() == null ? "" : ": " + e.getMessage();
    }
}
