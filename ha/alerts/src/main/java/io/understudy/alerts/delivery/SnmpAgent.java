package io.understudy.alerts.delivery;

import io.understudy.alerts.config.AlertSettings.AgentSettings;
import io.understudy.alerts.config.SnmpCredentials;
import io.understudy.alerts.config.SnmpCredentials.Version;
import io.understudy.os.io.ResourceStack;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Supplier;
import org.snmp4j.CommandResponder;
import org.snmp4j.CommandResponderEvent;
import org.snmp4j.MessageException;
import org.snmp4j.PDU;
import org.snmp4j.Snmp;
import org.snmp4j.mp.StatusInformation;
import org.snmp4j.security.SecurityModel;
import org.snmp4j.smi.Address;
import org.snmp4j.smi.Null;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.SMIConstants;
import org.snmp4j.smi.UdpAddress;
import org.snmp4j.smi.Variable;
import org.snmp4j.smi.VariableBinding;

/**
 * A read-only SNMP agent that answers GET, GETNEXT and GETBULK for {@link ManagedObjects}. Requests
 * with a wrong community are dropped.
 */
final class SnmpAgent implements CommandResponder, AutoCloseable {

    private static final System.Logger LOG = System.getLogger(SnmpAgent.class.getName());

    /** Size limit for variable bindings, which avoids IP fragmentation. */
    private static final int MAX_BYTES = 1200;

    private static final int MAX_ROWS = 100;

    private final SnmpCredentials access;
    private final Supplier<NavigableMap<OID, Variable>> objects;
    private final Snmp snmp;

    /**
     * Starts listening.
     *
     * @param address this node's address
     * @param objects the current values; called for every request, so it must be cheap
     * @throws IOException if the port cannot be bound
     */
    SnmpAgent(
            SnmpEngine engine,
            AgentSettings settings,
            String address,
            Supplier<NavigableMap<OID, Variable>> objects)
            throws IOException {
        this.access = settings.access();
        this.objects = objects;
        this.snmp =
                engine.open(
                        access, new UdpAddress(InetAddress.getByName(address), settings.port()));
        snmp.addCommandResponder(this);
        snmp.listen();
    }

    @Override
    public <A extends Address> void processPdu(CommandResponderEvent<A> event) {
        PDU asked = event.getPDU();
        if (asked == null || event.isProcessed() || !isAllowed(event)) {
            return;
        }
        event.setProcessed(true);
        PDU answer = (PDU) asked.clone();
        answer.setType(PDU.RESPONSE);
        answer.setErrorIndex(0);
        answer.setErrorStatus(PDU.noError);
        NavigableMap<OID, Variable> present = objects.get();
        switch (asked.getType()) {
            case PDU.GET -> answer.setVariableBindings(get(asked, present));
            case PDU.GETNEXT -> answer.setVariableBindings(next(asked, present));
            case PDU.GETBULK -> answer.setVariableBindings(bulk(asked, present));
            default -> {
                answer.setErrorStatus(PDU.noAccess);
                answer.setErrorIndex(asked.size() > 0 ? 1 : 0);
            }
        }
        try {
            event.getMessageDispatcher()
                    .returnResponsePdu(
                            event.getMessageProcessingModel(),
                            event.getSecurityModel(),
                            event.getSecurityName(),
                            event.getSecurityLevel(),
                            answer,
                            event.getMaxSizeResponsePDU(),
                            event.getStateReference(),
                            new StatusInformation());
        } catch (MessageException e) {
            LOG.log(System.Logger.Level.DEBUG, "an answer to a manager was not sent", e);
        }
    }

    private boolean isAllowed(CommandResponderEvent<?> event) {
        boolean two = access.version() == Version.V2C;
        int model = two ? SecurityModel.SECURITY_MODEL_SNMPv2c : SecurityModel.SECURITY_MODEL_USM;
        String name = two ? access.community() : access.user();
        return event.getSecurityModel() == model
                && event.getSecurityLevel() >= SnmpEngine.level(access)
                && MessageDigest.isEqual(
                        event.getSecurityName(), name.getBytes(StandardCharsets.UTF_8));
    }

    private static List<VariableBinding> get(PDU asked, NavigableMap<OID, Variable> objects) {
        return asked.getVariableBindings().stream()
                .map(VariableBinding::getOid)
                .map(
                        oid ->
                                new VariableBinding(
                                        oid, objects.getOrDefault(oid, Null.noSuchInstance)))
                .toList();
    }

    private static List<VariableBinding> next(PDU asked, NavigableMap<OID, Variable> objects) {
        return asked.getVariableBindings().stream()
                .map(binding -> after(binding.getOid(), objects))
                .toList();
    }

    private static VariableBinding after(OID oid, NavigableMap<OID, Variable> objects) {
        Map.Entry<OID, Variable> next = objects.higherEntry(oid);
        return next == null
                ? new VariableBinding(oid, Null.endOfMibView)
                : new VariableBinding(next.getKey(), next.getValue());
    }

    /** Returns as many rows as fit; the manager requests the rest. */
    private static List<VariableBinding> bulk(PDU asked, NavigableMap<OID, Variable> objects) {
        List<VariableBinding> wanted = List.copyOf(asked.getVariableBindings());
        int once = Math.max(0, Math.min(asked.getNonRepeaters(), wanted.size()));
        List<VariableBinding> all = new ArrayList<>();
        wanted.subList(0, once).forEach(w -> all.add(after(w.getOid(), objects)));
        List<VariableBinding> row = wanted.subList(once, wanted.size());
        int rows = Math.min(Math.max(0, asked.getMaxRepetitions()), MAX_ROWS);
        for (int i = 0; i < rows && !row.isEmpty() && !isPast(row); i++) {
            row = row.stream().map(last -> after(last.getOid(), objects)).toList();
            if (!all.isEmpty() && bytes(all) + bytes(row) > MAX_BYTES) {
                break;
            }
            all.addAll(row);
        }
        return all;
    }

    private static boolean isPast(List<VariableBinding> row) {
        return row.stream()
                .allMatch(last -> last.getSyntax() == SMIConstants.EXCEPTION_END_OF_MIB_VIEW);
    }

    private static int bytes(List<VariableBinding> bindings) {
        return bindings.stream().mapToInt(VariableBinding::getBERLength).sum();
    }

    @Override
    public void close() {
        ResourceStack.closeQuietly(snmp);
    }
}
