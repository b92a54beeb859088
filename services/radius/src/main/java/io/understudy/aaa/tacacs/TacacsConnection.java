package io.understudy.aaa.tacacs;

import io.understudy.aaa.drop.DropReason;
import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.traffic.FailureCause;
import io.understudy.aaa.traffic.PortMonitor;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * One connection of a device, with one exchange after another or several at a time if the device
 * wants that.
 */
final class TacacsConnection {

    /** People type their passwords meanwhile. */
    private static final int PATIENCE_MILLIS = (int) TimeUnit.SECONDS.toMillis(60);

    private static final int MOST_LOGINS = 32;

    private final Socket socket;
    private final Device device;
    private final InetAddress address;
    private final TacacsDesk desk;
    private final PortMonitor monitor;

    /** Logins that wait for a name, a password or a one-time code. */
    private final Map<Integer, Waiting> waiting = new LinkedHashMap<>();

    /** A login that waits for what a user types. */
    private record Waiting(LoginStart start, int next, boolean forCode) {}

    TacacsConnection(Socket socket, Device device, TacacsDesk desk, PortMonitor monitor) {
        this.monitor = monitor;
        this.socket = socket;
        this.device = device;
        this.address = socket.getInetAddress();
        this.desk = desk;
    }

    /** Serves until the device ends it; returns why it was cut off, or null. */
    DropReason serve() throws IOException {
        socket.setSoTimeout(PATIENCE_MILLIS);
        InputStream in = new BufferedInputStream(socket.getInputStream());
        OutputStream out = socket.getOutputStream();
        boolean several = false;
        try {
            while (true) {
                TacacsPacket packet = TacacsPacket.read(in, device.secret());
                if (packet == null) {
                    return null;
                }
                if ((packet.flags() & TacacsPacket.UNCOVERED) != 0 || packet.sequence() % 2 == 0) {
                    return DropReason.MALFORMED;
                }
                // Devices need say it in the first packet only (RFC 8907, section 4.3).
                several |= (packet.flags() & TacacsPacket.SINGLE_CONNECTION) != 0;
                byte[] answer;
                try {
                    answer = answer(packet);
                } catch (MalformedPacketException e) {
                    out.write(packet.answer(error(packet.type())).bytes(device.secret()));
                    return DropReason.WRONG_SECRET;
                }
                if (answer != null) {
                    report(packet.type(), answer);
                    out.write(packet.answer(answer).bytes(device.secret()));
                }
                if (!several && waiting.isEmpty()) {
                    return null;
                }
            }
        } catch (MalformedPacketException e) {
            return DropReason.MALFORMED;
        } catch (SocketTimeoutException e) {
            return null;
        }
    }

    /** A prompt for the name or password is neither a success nor a failure. */
    private void report(int type, byte[] answer) {
        boolean login = type == TacacsPacket.LOGIN;
        if (type == TacacsPacket.ACCOUNTING && Arrays.equals(answer, error(type))) {
            monitor.failed(FailureCause.NOT_STORED, address);
        } else if (answer[0] == (login ? LoginReply.ERROR : AdminRequest.UNDECIDED)) {
            monitor.failed(FailureCause.UNDECIDED, address);
        } else if (!login || answer[0] == LoginReply.PASS || answer[0] == LoginReply.FAIL) {
            monitor.served(address);
        }
    }

    private static byte[] error(int type) {
        return switch (type) {
            case TacacsPacket.RIGHTS ->
                    AdminRequest.decision(AdminRequest.UNDECIDED, "", List.of());
            case TacacsPacket.ACCOUNTING -> AdminRequest.receipt(AdminRequest.NOT_STORED);
            default -> LoginReply.body(LoginReply.ERROR, "");
        };
    }

    /** Returns the answer's body; null if the user has given up. */
    private byte[] answer(TacacsPacket packet) throws MalformedPacketException {
        return switch (packet.type()) {
            case TacacsPacket.LOGIN ->
                    packet.sequence() == 1
                            ? begin(packet, LoginStart.read(packet.body()))
                            : goOn(packet, LoginReply.typed(packet.body()));
            case TacacsPacket.RIGHTS ->
                    desk.mayDo(AdminRequest.read(packet.body(), false), device, address);
            case TacacsPacket.ACCOUNTING ->
                    desk.account(AdminRequest.read(packet.body(), true), device, address);
            default -> throw new MalformedPacketException("it is of no kind that there is");
        };
    }

    private byte[] begin(TacacsPacket packet, LoginStart start) {
        boolean byQuestions = start.method() == LoginStart.BY_QUESTIONS;
        if (start.action() != LoginStart.LOG_IN
                || !byQuestions && start.method() != LoginStart.BY_PAP) {
            return LoginReply.body(
                    LoginReply.FAIL, "This server takes logins by password only (ASCII or PAP).");
        }
        return byQuestions
                ? ask(packet, start)
                : desk.logIn(start, Optional.empty(), device, address);
    }

    private byte[] goOn(TacacsPacket packet, byte[] typed) throws MalformedPacketException {
        Waiting login = waiting.remove(packet.session());
        if (typed == null) {
            return null;
        }
        if (login == null || login.next() != packet.sequence()) {
            throw new MalformedPacketException("it goes on with no login");
        }
        LoginStart start = login.start();
        if (start.caller().user().isEmpty()) {
            return ask(packet, start.with(new String(typed, StandardCharsets.UTF_8)));
        }
        if (login.forCode()) {
            return desk.logIn(
                    start, Optional.of(new String(typed, StandardCharsets.UTF_8)), device, address);
        }
        LoginStart withPassword = start.withPassword(typed);
        byte[] answer = desk.logIn(withPassword, Optional.empty(), device, address);
        if (answer[0] == LoginReply.GET_PASSWORD) {
            waiting.put(packet.session(), new Waiting(withPassword, packet.sequence() + 2, true));
        }
        return answer;
    }

    private byte[] ask(TacacsPacket packet, LoginStart start) {
        if (waiting.size() >= MOST_LOGINS || packet.sequence() > 250) {
            return LoginReply.body(LoginReply.ERROR, "");
        }
        waiting.put(packet.session(), new Waiting(start, packet.sequence() + 2, false));
        return start.caller().user().isEmpty()
                ? LoginReply.body(LoginReply.GET_USER, "Username: ")
                : LoginReply.body(LoginReply.GET_PASSWORD, "Password: ");
    }
}
