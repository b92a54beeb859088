package io.understudy.cluster.peer;

import java.io.InputStream;

/**
 * One operation of the peer protocol: its path and the types of its JSON messages. Declare it as a
 * constant; {@code PeerProtocolTest} checks each one against the messages of released versions.
 *
 * <p>Readers ignore unknown fields. So a field may be added if its reader accepts its absence, but
 * none may be renamed or removed.
 *
 * @param path may hold the placeholder <code>{name}</code>; see {@link #named}
 * @param request {@code Void} for none
 * @param response {@code Void} for none
 */
public record PeerEndpoint<Q, R>(Kind kind, String path, Class<Q> request, Class<R> response) {

    /** How the messages travel, and who may send them. Only nodes have the secret for data. */
    public enum Kind {
        /** A short request of a node, on a shared connection. */
        CALL,
        /** A call that a witness may make too, because it needs it to vote. */
        MEMBER_CALL,
        /** A request of a node, on its own connection. It may be slow, or carry secrets. */
        NODE_CALL,
        /** A request of a node that is answered with any number of bytes. */
        STREAM,
        /** A connection between nodes with a protocol of its own. */
        CHANNEL,
        /** A channel that a witness may use too. It never takes the direct link. */
        MEMBER_CHANNEL
    }

    public static <Q, R> PeerEndpoint<Q, R> call(String path, Class<Q> request, Class<R> response) {
        return new PeerEndpoint<>(Kind.CALL, path, request, response);
    }

    public static <Q, R> PeerEndpoint<Q, R> memberCall(
            String path, Class<Q> request, Class<R> response) {
        return new PeerEndpoint<>(Kind.MEMBER_CALL, path, request, response);
    }

    public static <Q, R> PeerEndpoint<Q, R> nodeCall(
            String path, Class<Q> request, Class<R> response) {
        return new PeerEndpoint<>(Kind.NODE_CALL, path, request, response);
    }

    public static <Q> PeerEndpoint<Q, InputStream> stream(String path, Class<Q> request) {
        return new PeerEndpoint<>(Kind.STREAM, path, request, InputStream.class);
    }

    public static PeerEndpoint<Void, PeerChannel> channel(String path) {
        return new PeerEndpoint<>(Kind.CHANNEL, path, Void.class, PeerChannel.class);
    }

    public static PeerEndpoint<Void, PeerChannel> memberChannel(String path) {
        return new PeerEndpoint<>(Kind.MEMBER_CHANNEL, path, Void.class, PeerChannel.class);
    }

    /** Fills the path's placeholder, for an operation that exists once per register or grid. */
    public PeerEndpoint<Q, R> named(String name) {
        return new PeerEndpoint<>(kind, path.replace("{name}", name), request, response);
    }
}
