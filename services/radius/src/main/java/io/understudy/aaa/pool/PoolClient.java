package io.understudy.aaa.pool;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.MacAddress;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.policy.PoolType;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The holder of a lease.
 *
 * @param key tells apart the connections of one user and station at one NAS
 * @param session the login's Acct-Session-Id; empty if it has none
 */
public record PoolClient(String user, String nas, String key, String station, String session) {
    private static final int ACCT_SESSION_ID = 44;

    /**
     * Identifies the client of a login. If nothing in it names the connection, as with two VPN
     * clients behind one NAT, only the same session or a retransmission counts as the same client.
     */
    public static PoolClient of(String user, Packet login, InetAddress from) {
        String station = login.text(Attribute.CALLING_STATION_ID);
        String port =
                login.first(Attribute.NAS_PORT)
                        .map(one -> Dictionary.of(Attribute.NAS_PORT).show(one.value()))
                        .orElse("");
        String session = login.text(ACCT_SESSION_ID);
        boolean ownPort = !station.isEmpty() && !port.isEmpty() && !port.equals("0");
        String key = port;
        if (!ownPort && MacAddress.read(station).isEmpty()) {
            key =
                    keyOfSession(
                            port,
                            session.isEmpty()
                                    ? HexFormat.of().formatHex(login.authenticator())
                                    : session);
        }
        return new PoolClient(
                storable(user),
                login.statedAddress().orElseGet(from::getHostAddress),
                key,
                storable(station),
                storable(session));
    }

    /** Returns the holder of a lease of this type; one pool can serve both types of prefix. */
    public PoolClient of(PoolType type) {
        return type == PoolType.DELEGATED_PREFIX
                ? new PoolClient(user, nas, keyOfSession(key, type.name()), station, session)
                : this;
    }

    /** Returns the key of this login in leases of earlier releases, which had the session in it. */
    String formerKey() {
        return session.isEmpty() ? key : keyOfSession(key, session);
    }

    /** The column has room for 30 characters in some of FreeRADIUS's schemas. */
    private static String keyOfSession(String port, String session) {
        String key = port + "/" + session;
        return HexFormat.of().formatHex(Proof.md5(key.getBytes(StandardCharsets.UTF_8)), 0, 15);
    }

    private static String storable(String text) {
        return text.replace('\0', '\ufffd');
    }
}
