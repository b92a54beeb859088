package io.understudy.cluster.peer;

import io.understudy.core.node.NodeName;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.concurrent.CompletionException;

/** A call to a peer that gave no answer to use. The message is one sentence for people. */
public final class PeerException extends RuntimeException implements Failure.Carrier {

    private static final long serialVersionUID = 1L;

    private static final String NO_HANDSHAKE = "peer.no-handshake";

    private final Kind kind;
    private final transient Phrase message;

    PeerException(Kind kind, Phrase message) {
        this(kind, message, null);
    }

    PeerException(Kind kind, Phrase message, Throwable cause) {
        super(message.toString(), cause);
        this.message = message;
        this.kind = kind;
    }

    @Override
    public Failure failure() {
        return Failure.of(message);
    }

    /** Returns what kind of failure this is, for callers that decide by it. */
    public Kind kind() {
        return kind;
    }

    /** Returns whether the peer's port accepted a connection, but the handshake did not finish. */
    public boolean isIncompleteHandshake() {
        return message.key().equals(NO_HANDSHAKE);
    }

    /** Returns whether a call failed because the peer has no handler for its path. */
    public static boolean isUnknown(Throwable error, PeerEndpoint<?, ?> endpoint) {
        return unwrapped(error) instanceof PeerException failure
                && failure.kind == Kind.FAILED
                && failure.message
                        .find("peer.unknown-path")
                        .filter(found -> found.values().contains(endpoint.path()))
                        .isPresent();
    }

    /** Kinds of failure. */
    public enum Kind {
        /** No connection came about: nothing was done. (No proof of death: see heartbeat.) */
        NOT_CONNECTED,
        /** No answer in time or the connection broke: whether it was done is unknown. */
        UNREACHABLE,
        /** The two do not share a secret, or someone in between altered bytes: nothing was done. */
        NOT_AUTHENTIC,
        /** The peer's handler refused with a reason: nothing was done. */
        REFUSED,
        /** The peer does not know the path or failed in handling; the outcome is unknown. */
        FAILED
    }

    /** Returns what a stage ended with, without what stages wrap around it. */
    public static Throwable unwrapped(Throwable error) {
        Throwable cause = error;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    static PeerException noHandshake(NodeName peer, Phrase target, String reason, Throwable cause) {
        return new PeerException(
                Kind.NOT_CONNECTED, Phrase.of(NO_HANDSHAKE, peer, target, reason), cause);
    }

    /** Of a call that was not answered in time. */
    static PeerException late(NodeName peer, String path, Duration limit) {
        return new PeerException(
                Kind.UNREACHABLE, Phrase.of("peer.late", peer, path, limit.toMillis()));
    }
}
