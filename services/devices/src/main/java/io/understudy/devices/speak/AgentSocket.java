package io.understudy.devices.speak;

import io.understudy.devices.push.DeviceKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.snmp4j.CommunityTarget;
import org.snmp4j.MessageDispatcherImpl;
import org.snmp4j.SNMP4JSettings;
import org.snmp4j.Session;
import org.snmp4j.Snmp;
import org.snmp4j.Target;
import org.snmp4j.UserTarget;
import org.snmp4j.mp.MPv2c;
import org.snmp4j.mp.MPv3;
import org.snmp4j.mp.SnmpConstants;
import org.snmp4j.security.AuthHMAC192SHA256;
import org.snmp4j.security.AuthHMAC384SHA512;
import org.snmp4j.security.AuthMD5;
import org.snmp4j.security.AuthSHA;
import org.snmp4j.security.PrivAES128;
import org.snmp4j.security.PrivAES256;
import org.snmp4j.security.PrivDES;
import org.snmp4j.security.SecurityLevel;
import org.snmp4j.security.SecurityProtocols;
import org.snmp4j.security.SecurityProtocols.SecurityProtocolSet;
import org.snmp4j.security.USM;
import org.snmp4j.security.UsmUser;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.UdpAddress;
import org.snmp4j.transport.DefaultUdpTransportMapping;

/** A socket for all agents that take the same key, and what the key means to the library. */
final class AgentSocket {

    static {
        // An agent cannot sign that it does not know the user or the password; it is heard all the
        // same, and all that can come of a forged one is a request that fails.
        SNMP4JSettings.setReportSecurityLevelStrategy(
                SNMP4JSettings.ReportSecurityLevelStrategy.noAuthNoPrivIfNeeded);
    }

    /** Guarded by {@link Agents}. */
    int users;

    private final DeviceKey key;
    private final Snmp snmp;

    private AgentSocket(DeviceKey key, Snmp snmp) {
        this.key = key;
        this.snmp = snmp;
    }

    /**
     * Opens a socket on any free port.
     *
     * @throws IOException if the host has none left
     */
    static AgentSocket open(DeviceKey key) throws IOException {
        MessageDispatcherImpl dispatcher = new MessageDispatcherImpl();
        dispatcher.addMessageProcessingModel(new MPv2c());
        if (key instanceof DeviceKey.SnmpUser user) {
            USM users =
                    new USM(
                            new SecurityProtocols(SecurityProtocolSet.maxCompatibility),
                            new OctetString(MPv3.createLocalEngineID()),
                            0);
            users.addUser(user(user));
            dispatcher.addMessageProcessingModel(new MPv3(users));
        }
        Snmp snmp = new Snmp(dispatcher, new DefaultUdpTransportMapping());
        snmp.listen();
        return new AgentSocket(key, snmp);
    }

    private static UsmUser user(DeviceKey.SnmpUser user) {
        return new UsmUser(
                new OctetString(user.user()),
                digest(user.digest()),
                new OctetString(user.password().word()),
                cipher(user.cipher()),
                user.cipher().isEmpty() ? null : new OctetString(user.cipherPassword().word()));
    }

    private static OID digest(String name) {
        return switch (name) {
            case "SHA-256" -> AuthHMAC192SHA256.ID;
            case "SHA-512" -> AuthHMAC384SHA512.ID;
            case "SHA" -> AuthSHA.ID;
            case "MD5" -> AuthMD5.ID;
            default -> throw new IllegalArgumentException("no digest of SNMP: " + name);
        };
    }

    private static OID cipher(String name) {
        return switch (name) {
            case "" -> null;
            case "AES" -> PrivAES128.ID;
            case "AES-256" -> PrivAES256.ID;
            case "DES" -> PrivDES.ID;
            default -> throw new IllegalArgumentException("no cipher of SNMP: " + name);
        };
    }

    Session session() {
        return snmp;
    }

    Target<UdpAddress> target(UdpAddress address) {
        if (key instanceof DeviceKey.SnmpUser user) {
            UserTarget<UdpAddress> target = new UserTarget<>();
            target.setAddress(address);
            target.setVersion(SnmpConstants.version3);
            target.setSecurityName(new OctetString(user.user()));
            target.setSecurityLevel(
                    user.cipher().isEmpty() ? SecurityLevel.AUTH_NOPRIV : SecurityLevel.AUTH_PRIV);
            return target;
        }
        if (key instanceof DeviceKey.SnmpCommunity named) {
            CommunityTarget<UdpAddress> target =
                    new CommunityTarget<>(address, new OctetString(named.community().word()));
            target.setVersion(SnmpConstants.version2c);
            return target;
        }
        throw new IllegalArgumentException("the device's key is not one for SNMP");
    }

    void close() {
        try {
            snmp.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
