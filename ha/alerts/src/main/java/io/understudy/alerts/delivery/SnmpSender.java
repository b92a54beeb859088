package io.understudy.alerts.delivery;

import io.understudy.alerts.config.AlertDestination;
import io.understudy.alerts.config.SnmpCredentials;
import io.understudy.alerts.config.SnmpCredentials.Version;
import io.understudy.alerts.rule.Notification;
import io.understudy.alerts.rule.NotificationText;
import io.understudy.core.view.EventView;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Consumer;
import org.snmp4j.CommunityTarget;
import org.snmp4j.PDU;
import org.snmp4j.ScopedPDU;
import org.snmp4j.Snmp;
import org.snmp4j.Target;
import org.snmp4j.UserTarget;
import org.snmp4j.event.ResponseEvent;
import org.snmp4j.mp.SnmpConstants;
import org.snmp4j.smi.Integer32;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.UdpAddress;
import org.snmp4j.smi.Variable;
import org.snmp4j.smi.VariableBinding;

/** Sends SNMP traps and informs. */
final class SnmpSender implements NotificationSender {

    /** Response timeout; leaves time for one retry and engine ID discovery. */
    private static final int ANSWER_MILLIS = 1500;

    /** Size limit for each text, so that a notification fits in a datagram. */
    private static final int MAX_BYTES = 400;

    private final SnmpEngine engine;

    SnmpSender(SnmpEngine engine) {
        this.engine = engine;
    }

    @Override
    public void send(
            AlertDestination to, List<NotificationText> notices, Consumer<NotificationText> taken)
            throws IOException {
        SnmpCredentials access = to.snmp().orElseThrow();
        Target<UdpAddress> manager = target(access, to.address());
        try (Snmp snmp = engine.open(access, own(manager.getAddress()))) {
            snmp.listen();
            long end = System.nanoTime() + LIMIT.toNanos();
            for (NotificationText notice : notices) {
                if (System.nanoTime() - end > 0) {
                    throw new PhrasedIOException("heard.slow-informs");
                }
                PDU pdu = access.version() == Version.V2C ? new PDU() : new ScopedPDU();
                pdu.setType(to.confirmed() ? PDU.INFORM : PDU.NOTIFICATION);
                fill(pdu, notice);
                ResponseEvent<UdpAddress> answer = snmp.send(pdu, manager);
                if (to.confirmed()) {
                    check(answer, access);
                }
                taken.accept(notice);
            }
        }
    }

    /** Returns an ephemeral local port in the manager's address family. */
    private static UdpAddress own(UdpAddress other) throws IOException {
        boolean four = other.getInetAddress().getAddress().length == 4;
        return new UdpAddress(InetAddress.getByName(four ? "0.0.0.0" : "::"), 0);
    }

    private static Target<UdpAddress> target(SnmpCredentials access, String place)
            throws IOException {
        HostPort at = HostPort.of(place);
        Target<UdpAddress> target;
        if (access.version() == Version.V2C) {
            target = new CommunityTarget<>(null, new OctetString(access.community()));
            target.setVersion(SnmpConstants.version2c);
        } else {
            target = new UserTarget<>();
            target.setVersion(SnmpConstants.version3);
            target.setSecurityName(new OctetString(access.user()));
        }
        target.setSecurityLevel(SnmpEngine.level(access));
        target.setAddress(new UdpAddress(InetAddress.getByName(at.host()), at.port()));
        target.setTimeout(ANSWER_MILLIS);
        target.setRetries(1);
        return target;
    }

    private static void check(ResponseEvent<UdpAddress> answer, SnmpCredentials access)
            throws IOException {
        PDU response = answer == null ? null : answer.getResponse();
        if (response == null) {
            throw answer != null && answer.getError() != null
                    ? new IOException(answer.getError().getMessage(), answer.getError())
                    : new PhrasedIOException("heard.no-inform");
        }
        if (response.getType() == PDU.REPORT) {
            throw new PhrasedIOException(
                    "heard.snmp-user", access.user(), response.getVariableBindings());
        }
        if (response.getErrorStatus() != PDU.noError) {
            throw new PhrasedIOException("heard.snmp-error", response.getErrorStatusText());
        }
    }

    /** Adds the variable bindings in the order of UNDERSTUDY-MIB. */
    private void fill(PDU pdu, NotificationText text) {
        Notification notice = text.notice();
        EventView event = notice.matter().event();
        pdu.add(new VariableBinding(SnmpConstants.sysUpTime, engine.upTime()));
        pdu.add(
                new VariableBinding(
                        SnmpConstants.snmpTrapOID, MibOids.notification(notice.kind())));
        add(pdu, 1, new Integer32(text.urgency().ordinal() + 1));
        add(pdu, 2, text(notice.matter().situation()));
        add(pdu, 3, text(String.join(" ", text.instances())));
        add(pdu, 4, text(event == null ? "" : event.node()));
        add(pdu, 5, text(text.what()));
        add(pdu, 6, text(text.next()));
        add(pdu, 7, text(notice.since().toString()));
        add(pdu, 8, text(event == null ? "0" : Long.toString(event.number())));
    }

    private static void add(PDU pdu, int number, Variable value) {
        OID object = MibOids.scalar(MibOids.NOTICE, number);
        pdu.add(new VariableBinding(object, value));
    }

    /** Encodes a text, truncated at a character boundary. */
    static OctetString text(String said) {
        return new OctetString(ShortText.of(said, MAX_BYTES));
    }
}
