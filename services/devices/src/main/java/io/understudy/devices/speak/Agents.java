package io.understudy.devices.speak;

import io.understudy.devices.push.DeviceAccess;
import io.understudy.devices.push.DeviceKey;
import io.understudy.devices.push.PushTrouble.Cause;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.snmp4j.PDU;
import org.snmp4j.ScopedPDU;
import org.snmp4j.Session;
import org.snmp4j.Target;
import org.snmp4j.event.ResponseEvent;
import org.snmp4j.event.ResponseListener;
import org.snmp4j.mp.SnmpConstants;
import org.snmp4j.smi.Null;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.UdpAddress;
import org.snmp4j.smi.VariableBinding;

/**
 * SNMP agents, asked without a thread for each. Futures complete on the given executor, and fail
 * with {@link DeviceTroubleException}.
 *
 * <p>Devices with the same key share a socket. A few that nobody needs are kept for the next
 * request.
 */
public final class Agents implements AutoCloseable {

    /** Requests are sent so often, each waited for a tenth of the device's silence. */
    private static final int TRIES = 3;

    private static final int SHARE_OF_SILENCE = 10;
    private static final int ROWS_AT_ONCE = 24;
    private static final int MOST_ROWS = 5_000;
    private static final int KEPT_SOCKETS = 8;

    private final Executor then;
    private final Map<DeviceKey, AgentSocket> sockets = new LinkedHashMap<>();
    private boolean closed;

    public Agents(Executor then) {
        this.then = then;
    }

    /**
     * Returns the device with its address as a number. Blocks for as long as a name server does.
     *
     * @throws DeviceTroubleException if no name server knows the name
     */
    public static DeviceAccess byNumber(DeviceAccess device) throws DeviceTroubleException {
        try {
            return device.at(InetAddress.getByName(device.address()).getHostAddress());
        } catch (UnknownHostException e) {
            throw notReached(device, "its name does not resolve");
        }
    }

    /** Reads single values. One that the agent does not have comes as a null of SNMP. */
    public CompletableFuture<List<VariableBinding>> get(DeviceAccess device, List<OID> names) {
        return request(
                device,
                PDU.GET,
                names.stream().map(name -> new VariableBinding(name, Null.instance)).toList());
    }

    /** Reads everything below a name. */
    public CompletableFuture<List<VariableBinding>> walk(DeviceAccess device, OID below) {
        return walk(device, below, below, new ArrayList<>());
    }

    private CompletableFuture<List<VariableBinding>> walk(
            DeviceAccess device, OID below, OID after, List<VariableBinding> found) {
        return request(device, PDU.GETBULK, List.of(new VariableBinding(after, Null.instance)))
                .thenCompose(
                        rows -> {
                            OID last = after;
                            for (VariableBinding row : rows) {
                                if (!row.getOid().startsWith(below) || row.isException()) {
                                    return CompletableFuture.completedFuture(found);
                                }
                                if (row.getOid().compareTo(last) <= 0 || found.size() > MOST_ROWS) {
                                    return CompletableFuture.failedFuture(noTable(device, below));
                                }
                                last = row.getOid();
                                found.add(row);
                            }
                            return rows.isEmpty()
                                    ? CompletableFuture.completedFuture(found)
                                    : walk(device, below, last, found);
                        });
    }

    private static DeviceTroubleException noTable(DeviceAccess device, OID below) {
        return DeviceTroubleException.of(
                Cause.BAD_ANSWER,
                device.name()
                        + " lists "
                        + below
                        + " without an end or out of order: update its software, or configure it by"
                        + " SSH",
                "command",
                below.toString(),
                "why",
                "no end");
    }

    /** Sets values, all or none of them. */
    public CompletableFuture<List<VariableBinding>> set(
            DeviceAccess device, List<VariableBinding> values) {
        return request(device, PDU.SET, values);
    }

    private CompletableFuture<List<VariableBinding>> request(
            DeviceAccess device, int type, List<VariableBinding> values) {
        CompletableFuture<List<VariableBinding>> answer = new CompletableFuture<>();
        AgentSocket socket;
        try {
            socket = take(device.key());
        } catch (IOException e) {
            return CompletableFuture.failedFuture(notReached(device, String.valueOf(e)));
        }
        answer.whenComplete((done, failed) -> give(socket));
        try {
            Target<UdpAddress> target = socket.target(address(device));
            target.setRetries(TRIES - 1);
            target.setTimeout(Math.max(1, device.silence().toMillis() / SHARE_OF_SILENCE));
            PDU pdu = target.getVersion() == SnmpConstants.version3 ? new ScopedPDU() : new PDU();
            pdu.setType(type);
            if (type == PDU.GETBULK) {
                pdu.setMaxRepetitions(ROWS_AT_ONCE);
            }
            pdu.addAll(values);
            socket.session().send(pdu, target, null, new Answer(device, answer));
        } catch (IOException | RuntimeException e) {
            // The library refuses a message that it cannot encode with either.
            answer.completeExceptionally(notReached(device, String.valueOf(e)));
        }
        return answer.thenApplyAsync(done -> done, then);
    }

    /** A name would have been looked up before: {@link #byNumber}. */
    private static UdpAddress address(DeviceAccess device) throws UnknownHostException {
        return new UdpAddress(InetAddress.getByName(device.address()), device.port());
    }

    private static DeviceTroubleException notReached(DeviceAccess device, String why) {
        return DeviceTroubleException.of(
                Cause.NOT_REACHED,
                device.name()
                        + " does not answer SNMP at "
                        + device.address()
                        + ":"
                        + device.port()
                        + " ("
                        + DeviceTroubleException.shorten(why)
                        + "): check address, community and the device's access list",
                "address",
                device.address() + ":" + device.port(),
                "why",
                why);
    }

    private AgentSocket take(DeviceKey key) throws IOException {
        List<AgentSocket> idle = new ArrayList<>();
        try {
            synchronized (sockets) {
                if (closed) {
                    // Another node may speak to the device now.
                    throw new IOException("no device is asked any more");
                }
                AgentSocket socket = sockets.get(key);
                if (socket == null) {
                    removeIdle(idle);
                    socket = AgentSocket.open(key);
                    sockets.put(key, socket);
                }
                socket.users++;
                return socket;
            }
        } finally {
            // Not here: closing waits for the socket's own thread, which may be this one.
            idle.forEach(one -> then.execute(one::close));
        }
    }

    private void removeIdle(List<AgentSocket> removed) {
        Iterator<AgentSocket> all = sockets.values().iterator();
        while (sockets.size() >= KEPT_SOCKETS && all.hasNext()) {
            AgentSocket one = all.next();
            if (one.users == 0) {
                all.remove();
                removed.add(one);
            }
        }
    }

    private void give(AgentSocket socket) {
        synchronized (sockets) {
            socket.users--;
        }
    }

    @Override
    public void close() {
        List<AgentSocket> open;
        synchronized (sockets) {
            closed = true;
            open = List.copyOf(sockets.values());
            sockets.clear();
        }
        open.forEach(AgentSocket::close);
    }

    /** Hands on what an agent answers, once. */
    private record Answer(DeviceAccess device, CompletableFuture<List<VariableBinding>> answer)
            implements ResponseListener {

        @Override
        public <A extends org.snmp4j.smi.Address> void onResponse(ResponseEvent<A> event) {
            // Without it the session keeps the request for a second answer.
            ((Session) event.getSource()).cancel(event.getRequest(), this);
            PDU response = event.getResponse();
            if (response == null) {
                String why = event.getError() == null ? "silence" : event.getError().toString();
                answer.completeExceptionally(notReached(device, why));
            } else if (response.getType() == PDU.REPORT) {
                answer.completeExceptionally(refused(response));
            } else if (response.getErrorStatus() != PDU.noError) {
                answer.completeExceptionally(failed(event.getRequest(), response));
            } else {
                answer.complete(List.copyOf(response.getVariableBindings()));
            }
        }

        private DeviceTroubleException refused(PDU report) {
            OID why = report.size() == 0 ? new OID() : report.get(0).getOid();
            String said =
                    SnmpConstants.usmStatsUnknownUserNames.equals(why)
                            ? "unknown user"
                            : SnmpConstants.usmStatsWrongDigests.equals(why)
                                    ? "wrong password"
                                    : SnmpConstants.usmStatsUnsupportedSecLevels.equals(why)
                                            ? "other encryption"
                                            : "report " + why;
            String user = device.key() instanceof DeviceKey.SnmpUser named ? named.user() : "";
            return DeviceTroubleException.of(
                    Cause.LOGIN_REFUSED,
                    device.name()
                            + " refuses the SNMP user '"
                            + user
                            + "': "
                            + said
                            + ". Enter the user as the device has it.",
                    "user",
                    user);
        }

        private DeviceTroubleException failed(PDU request, PDU response) {
            int index = response.getErrorIndex();
            String what = index > 0 && index <= request.size() ? named(request, index) : "";
            int status = response.getErrorStatus();
            if (status == PDU.noAccess
                    || status == PDU.authorizationError
                    || status == PDU.notWritable
                    || status == PDU.readOnly) {
                return DeviceTroubleException.of(
                        Cause.NO_RIGHT,
                        device.name()
                                + " does not allow changes by SNMP ("
                                + response.getErrorStatusText()
                                + what
                                + "): enter a community or user that may write",
                        "why",
                        response.getErrorStatusText() + what);
            }
            return DeviceTroubleException.of(
                    Cause.COMMAND_REFUSED,
                    device.name()
                            + " rejects the SNMP request ("
                            + response.getErrorStatusText()
                            + what
                            + "): configure it by SSH, or see its manual",
                    "command",
                    "SET" + what,
                    "answer",
                    response.getErrorStatusText());
        }

        private static String named(PDU request, int index) {
            return " " + request.get(index - 1).getOid();
        }
    }
}
