package io.understudy.alerts.delivery;

import io.understudy.alerts.config.SnmpCredentials;
import io.understudy.alerts.config.SnmpCredentials.Authentication;
import io.understudy.alerts.config.SnmpCredentials.Privacy;
import io.understudy.alerts.config.SnmpCredentials.Version;
import io.understudy.core.node.NodeName;
import io.understudy.os.io.Digests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.util.Arrays;
import java.util.function.LongSupplier;
import org.snmp4j.MessageDispatcherImpl;
import org.snmp4j.Snmp;
import org.snmp4j.mp.CounterSupport;
import org.snmp4j.mp.MPv2c;
import org.snmp4j.mp.MPv3;
import org.snmp4j.security.AuthHMAC192SHA256;
import org.snmp4j.security.AuthHMAC384SHA512;
import org.snmp4j.security.AuthSHA;
import org.snmp4j.security.PrivAES128;
import org.snmp4j.security.PrivAES256;
import org.snmp4j.security.SecurityLevel;
import org.snmp4j.security.SecurityProtocols;
import org.snmp4j.security.SecurityProtocols.SecurityProtocolSet;
import org.snmp4j.security.USM;
import org.snmp4j.security.UsmTimeTable;
import org.snmp4j.security.UsmUser;
import org.snmp4j.security.UsmUserTable;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.TimeTicks;
import org.snmp4j.smi.UdpAddress;
import org.snmp4j.transport.DefaultUdpTransportMapping;

/**
 * The SNMP engine ID, boot count and time of this node. Each session has its own user table, so two
 * managers can use the same user name with different passwords.
 */
final class SnmpEngine {

    /** The engine ID prefix: Net-SNMP's enterprise number and the format "octets". */
    private static final byte[] MAKER = {(byte) 0x80, 0, 0x1f, (byte) 0x88, 5};

    private static final int DIGEST_BYTES = 12;

    /** The boot count is the seconds since this time, so it increases without being stored. */
    private static final Instant COUNTED_FROM = Instant.parse("2026-01-01T00:00:00Z");

    private static final SecurityProtocols PROTOCOLS = SecurityProtocols.getInstance();

    static {
        PROTOCOLS.addPredefinedProtocolSet(SecurityProtocolSet.maxCompatibility);
    }

    private final OctetString id;
    private final int starts;
    private final UsmTimeTable time;
    private final LongSupplier nanos;
    private final long begun;

    SnmpEngine(String cluster, NodeName node, Clock wall, LongSupplier nanos) {
        this.id = new OctetString(id(cluster, node));
        this.starts =
                (int) Math.max(1, wall.instant().getEpochSecond() - COUNTED_FROM.getEpochSecond());
        this.time = new UsmTimeTable(id, starts);
        this.nanos = nanos;
        this.begun = nanos.getAsLong();
    }

    /** Returns a node's stable engine ID, which managers need to accept its traps. */
    static byte[] id(String cluster, NodeName node) {
        byte[] digest =
                Digests.sha256().digest((cluster + "/" + node).getBytes(StandardCharsets.UTF_8));
        byte[] id = Arrays.copyOf(MAKER, MAKER.length + DIGEST_BYTES);
        System.arraycopy(digest, 0, id, MAKER.length, DIGEST_BYTES);
        return id;
    }

    /** Returns the value of sysUpTime. */
    TimeTicks upTime() {
        return new TimeTicks((nanos.getAsLong() - begun) / 10_000_000 & 0xffff_ffffL);
    }

    /**
     * Opens a session with the given credentials.
     *
     * @param at the local address and port
     */
    Snmp open(SnmpCredentials access, UdpAddress at) throws IOException {
        MessageDispatcherImpl dispatcher = new MessageDispatcherImpl();
        Snmp snmp = new Snmp(dispatcher, new DefaultUdpTransportMapping(at));
        if (access.version() == Version.V2C) {
            dispatcher.addMessageProcessingModel(new MPv2c());
            return snmp;
        }
        USM users = new USM(PROTOCOLS, id, starts, new CounterSupport(), new UsmUserTable(), time);
        users.addUser(user(access));
        MPv3 messages = new MPv3(users);
        // By default, message IDs derive from the boot count, which is too large here.
        messages.setCurrentMsgID(MPv3.randomMsgID(0));
        dispatcher.addMessageProcessingModel(messages);
        return snmp;
    }

    private static UsmUser user(SnmpCredentials access) {
        boolean hidden = access.privacy() != Privacy.NONE;
        return new UsmUser(
                new OctetString(access.user()),
                authentication(access.authentication()),
                new OctetString(access.password()),
                hidden ? privacy(access.privacy()) : null,
                hidden ? new OctetString(access.privacyPassword()) : null);
    }

    private static OID authentication(Authentication how) {
        return switch (how) {
            case SHA -> AuthSHA.ID;
            case SHA_256 -> AuthHMAC192SHA256.ID;
            case SHA_512 -> AuthHMAC384SHA512.ID;
        };
    }

    private static OID privacy(Privacy how) {
        return how == Privacy.AES_256 ? PrivAES256.ID : PrivAES128.ID;
    }

    /** Returns the SNMP security level for the credentials. */
    static int level(SnmpCredentials access) {
        return access.version() == Version.V2C
                ? SecurityLevel.NOAUTH_NOPRIV
                : access.privacy() == Privacy.NONE
                        ? SecurityLevel.AUTH_NOPRIV
                        : SecurityLevel.AUTH_PRIV;
    }
}
