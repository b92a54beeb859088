package io.understudy.devices.visit;

import io.understudy.devices.push.DeviceAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.snmp4j.PDU;
import org.snmp4j.asn1.BER;
import org.snmp4j.asn1.BERInputStream;
import org.snmp4j.asn1.BEROutputStream;
import org.snmp4j.smi.Integer32;
import org.snmp4j.smi.Null;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.TimeTicks;
import org.snmp4j.smi.Variable;
import org.snmp4j.smi.VariableBinding;

/**
 * An emulator of many agents of SNMP v2c on loopback, on one thread. They keep every value that is
 * set, make and destroy rows by their status, and save as H3C's do. As HH3C-RADIUS-MIB says, a
 * scheme's index starts with its length, and its keys read as empty.
 */
public final class EmulatedAgents implements AutoCloseable {

    private static final OID CHANGED = new OID("1.3.6.1.4.1.25506.2.4.1.1.1.0");
    private static final OID SAVING = new OID("1.3.6.1.4.1.25506.2.4");
    private static final OID SCHEMES = new OID("1.3.6.1.4.1.25506.2.13.1.1.1");
    private static final OID ACCOUNTING = new OID("1.3.6.1.4.1.25506.2.13.1.2.1");
    private static final List<OID> KEYS =
            List.of(
                    new OID(SCHEMES).append(8),
                    new OID(SCHEMES).append(19),
                    new OID(ACCOUNTING).append(10),
                    new OID(ACCOUNTING).append(26));
    private static final OID SAVED = new OID("1.3.6.1.4.1.25506.2.4.1.1.2.0");

    /** Tables, and the column of each that tells whether a row is there. */
    private static final Map<OID, Integer> ROW_STATUS =
            Map.of(
                    new OID("1.3.6.1.6.3.12.1.2.1"), 9,
                    new OID("1.3.6.1.6.3.12.1.3.1"), 7,
                    new OID("1.3.6.1.6.3.13.1.1.1"), 5,
                    new OID("1.3.6.1.4.1.25506.2.13.1.1.1"), 18,
                    new OID("1.3.6.1.4.1.25506.2.13.1.2.1"), 22,
                    new OID("1.3.6.1.4.1.25506.2.4.1.2.4.1"), 9);

    private static final int MOST_OCTETS = 65_507;

    private final Selector selector = Selector.open();
    private final List<Agent> agents = new ArrayList<>();
    private final Thread thread = new Thread(this::answer, "emulated-agents");

    public EmulatedAgents(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            DatagramChannel channel = DatagramChannel.open();
            channel.bind(new InetSocketAddress("127.0.0.1", 0));
            channel.configureBlocking(false);
            Agent agent = new Agent(channel);
            channel.register(selector, SelectionKey.OP_READ, agent);
            agents.add(agent);
        }
        thread.setDaemon(true);
        thread.start();
    }

    /** One agent: its socket and all its values. */
    static final class Agent {

        final TreeMap<OID, Variable> values = new TreeMap<>();
        private final DatagramChannel channel;
        private long clock;

        /** Values that it acknowledges and does not set. */
        volatile Predicate<VariableBinding> ignores = value -> false;

        /** Whether a new scheme appears in the accounting table too. */
        volatile boolean sharesSchemes;

        /** The values of all SET requests that it accepted. */
        final List<VariableBinding> received = new ArrayList<>();

        private Agent(DatagramChannel channel) {
            this.channel = channel;
            values.put(new OID("1.3.6.1.2.1.1.1.0"), new OctetString("H3C Comware emulator"));
            values.put(new OID("1.3.6.1.2.1.1.2.0"), new OID("1.3.6.1.4.1.25506.1.1"));
            values.put(CHANGED, new TimeTicks(0));
            values.put(SAVED, new TimeTicks(0));
        }

        private int error(VariableBinding one) {
            OID name = one.getOid();
            int index = SCHEMES.size() + 1;
            if ((name.startsWith(SCHEMES) || name.startsWith(ACCOUNTING))
                    && name.get(index) != name.size() - index - 1) {
                return PDU.noCreation;
            }
            boolean creates =
                    one.getVariable().equals(new Integer32(4))
                            && ROW_STATUS.entrySet().stream()
                                    .anyMatch(
                                            status ->
                                                    name.startsWith(
                                                            new OID(status.getKey())
                                                                    .append(status.getValue())));
            return creates && values.containsKey(name) ? PDU.inconsistentValue : PDU.noError;
        }

        private static VariableBinding readable(VariableBinding one) {
            return !one.isException() && KEYS.stream().anyMatch(one.getOid()::startsWith)
                    ? new VariableBinding(one.getOid(), new OctetString())
                    : one;
        }

        /** Handles a request, and turns it into its response. */
        private synchronized void respond(PDU pdu) {
            boolean writes = pdu.getType() == PDU.SET;
            for (int i = 0; writes && i < pdu.size(); i++) {
                if (error(pdu.get(i)) != PDU.noError) {
                    pdu.setErrorStatus(error(pdu.get(i)));
                    pdu.setErrorIndex(i + 1);
                    return;
                }
            }
            obey(pdu);
            for (int i = 0; !writes && i < pdu.size(); i++) {
                pdu.set(i, readable(pdu.get(i)));
            }
            pdu.setErrorStatus(0);
            pdu.setErrorIndex(0);
        }

        private void obey(PDU pdu) {
            if (pdu.getType() == PDU.SET) {
                received.addAll(pdu.getVariableBindings());
                pdu.getVariableBindings().stream().filter(ignores.negate()).forEach(this::set);
                values.put(CHANGED, new TimeTicks(++clock));
                pdu.getVariableBindings().stream()
                        .filter(one -> one.getOid().startsWith(SAVING))
                        .findFirst()
                        .ifPresent(order -> values.put(SAVED, new TimeTicks(clock)));
            } else if (pdu.getType() == PDU.GET) {
                pdu.getVariableBindings()
                        .forEach(
                                one ->
                                        one.setVariable(
                                                values.getOrDefault(
                                                        one.getOid(), Null.noSuchInstance)));
            } else {
                OID after = pdu.get(0).getOid();
                int most = pdu.getMaxRepetitions();
                pdu.setVariableBindings(List.of());
                pdu.setType(PDU.RESPONSE);
                values.tailMap(after, false).entrySet().stream()
                        .limit(most)
                        .forEach(one -> pdu.add(new VariableBinding(one.getKey(), one.getValue())));
                if (pdu.size() < most) {
                    pdu.add(new VariableBinding(after, Null.endOfMibView));
                }
            }
        }

        private synchronized Map<OID, Variable> configuration() {
            Map<OID, Variable> copy = new TreeMap<>(values);
            copy.keySet().removeIf(name -> name.startsWith(SAVING));
            return copy;
        }

        private synchronized boolean isSaved() {
            return clock > 0 && values.get(SAVED).equals(values.get(CHANGED));
        }

        private void set(VariableBinding one) {
            OID name = one.getOid();
            for (Map.Entry<OID, Integer> status : ROW_STATUS.entrySet()) {
                OID table = status.getKey();
                if (name.startsWith(table) && name.get(table.size()) == status.getValue()) {
                    OID row = name.subOID(table.size() + 1);
                    if (one.getVariable().toInt() == 6) {
                        values.keySet()
                                .removeIf(
                                        key ->
                                                key.startsWith(table)
                                                        && key.subOID(table.size() + 1)
                                                                .equals(row));
                    } else {
                        values.put(name, new Integer32(1));
                        if (sharesSchemes && table.equals(SCHEMES)) {
                            values.put(
                                    new OID(ACCOUNTING).append(22).append(row), new Integer32(1));
                        }
                    }
                    return;
                }
            }
            values.put(name, one.getVariable());
        }
    }

    List<Agent> all() {
        return agents;
    }

    /** Returns where an agent is on 127.0.0.1. */
    public int port(int number) throws IOException {
        return ((InetSocketAddress) agents.get(number).channel.getLocalAddress()).getPort();
    }

    /** Returns how many were changed and have saved that. */
    public int configured() {
        return (int) agents.stream().filter(Agent::isSaved).count();
    }

    /** Returns the numbers of those among the first {@code count} that are half configured. */
    public List<Integer> unlikeTheFirstOrUnsaved(int count) {
        Map<OID, Variable> first = agents.get(0).configuration();
        return IntStream.range(0, count)
                .filter(
                        i ->
                                !agents.get(i).isSaved()
                                        || !agents.get(i).configuration().equals(first))
                .boxed()
                .toList();
    }

    /** Returns the servers of an agent's scheme as ADDRESS:PORT, in order, with their secrets. */
    public Map<String, String> loginServers(int number, String scheme) throws IOException {
        Map<OID, Variable> values = agents.get(number).configuration();
        OID row = new OctetString(scheme).toSubIndex(false);
        IntFunction<Variable> column = at -> values.get(new OID(SCHEMES).append(at).append(row));
        Map<String, String> servers = new LinkedHashMap<>();
        // The columns of address, port and secret, for the first place and the second.
        for (int[] place : new int[][] {{12, 3, 8}, {14, 6, 19}}) {
            if (column.apply(place[0]) instanceof OctetString address) {
                servers.put(
                        InetAddress.getByAddress(address.getValue()).getHostAddress()
                                + ":"
                                + column.apply(place[1]),
                        column.apply(place[2]).toString());
            }
        }
        return servers;
    }

    DeviceAccess access(int number) throws IOException {
        return new DeviceAccess(
                "switch-" + number,
                "127.0.0.1",
                port(number),
                DeviceAccess.SNMP,
                NetSnmp.community("wr1te"),
                Duration.ofSeconds(20),
                StandardCharsets.UTF_8);
    }

    private void answer() {
        ByteBuffer buffer = ByteBuffer.allocate(MOST_OCTETS);
        try {
            while (selector.select() >= 0 && selector.isOpen()) {
                for (SelectionKey key : selector.selectedKeys()) {
                    Agent agent = (Agent) key.attachment();
                    buffer.clear();
                    SocketAddress from = agent.channel.receive(buffer);
                    if (from != null) {
                        agent.channel.send(answer(agent, buffer.flip()), from);
                    }
                }
                selector.selectedKeys().clear();
            }
        } catch (ClosedSelectorException ended) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ByteBuffer answer(Agent agent, ByteBuffer asked) throws IOException {
        BERInputStream in = new BERInputStream(asked);
        BER.decodeHeader(in, new BER.MutableByte());
        Integer32 version = new Integer32();
        version.decodeBER(in);
        OctetString community = new OctetString();
        community.decodeBER(in);
        PDU pdu = new PDU();
        pdu.decodeBER(in);
        agent.respond(pdu);
        pdu.setType(PDU.RESPONSE);
        int length = version.getBERLength() + community.getBERLength() + pdu.getBERLength();
        BEROutputStream out = new BEROutputStream(ByteBuffer.allocate(length + 8));
        BER.encodeHeader(out, BER.SEQUENCE, length);
        version.encodeBER(out);
        community.encodeBER(out);
        pdu.encodeBER(out);
        return out.getBuffer().flip();
    }

    @Override
    public void close() throws IOException {
        selector.close();
        for (Agent agent : agents) {
            agent.channel.close();
        }
    }
}
