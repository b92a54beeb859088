package io.understudy.aaa.tunnel;

import io.understudy.aaa.eap.CertificateNames;
import io.understudy.aaa.eap.EapLogins;
import io.understudy.aaa.eap.EapMessage;
import io.understudy.aaa.eap.EapRequest;
import io.understudy.aaa.eap.PasswordMethods;
import io.understudy.aaa.login.LoginVerdict;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.HopKey;
import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.packet.RadiusRequests;
import io.understudy.aaa.policy.Device;
import io.understudy.os.threads.Threads;
import java.io.Closeable;
import java.io.IOException;
import java.math.BigInteger;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Passes EAP conversations to FreeRADIUS and back. What comes out of a tunnel is decided by the
 * rules here, with what the device has said outside of it; so is what the device is told.
 */
public final class Tunnels implements Closeable {

    private static final System.Logger LOG = System.getLogger(Tunnels.class.getName());
    private static final int LINES = 8;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(8);
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(90);
    private static final long GONE_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long START_MILLIS = 1_000;
    private static final long KNOCK_MILLIS = 20;
    private static final int MOST = 50_000;

    private static final int FRAMED_MTU = 12;
    private static final int NAS_IDENTIFIER = 32;
    private static final int BUFFER_BYTES = 1 << 20;

    private final EapLogins logins;
    private final PasswordMethods methods;
    private final TunnelSettings settings;
    private final byte[] secret;
    private final Line[] lines = new Line[LINES];
    private final DatagramSocket inner;
    private final TunnelProcess process;
    private final SecureRandom random;
    private final Map<String, Conversation> conversations = new LinkedHashMap<>();
    private final Map<ByteBuffer, Conversation> states = new LinkedHashMap<>();

    private final CountDownLatch started = new CountDownLatch(1);
    private volatile boolean closed;
    private volatile long heard = System.nanoTime();
    private int next;

    /** The way back to a device. */
    public interface Answer {
        /** Answers the request. */
        void send(int code, List<Attribute> attributes);
    }

    /** One login through a tunnel. */
    private static final class Conversation {
        private final String ticket;
        private final long began = System.nanoTime();
        private volatile Request last;
        private volatile Answer back;
        private volatile LoginVerdict verdict;
        private volatile String user = "";

        private Conversation(String ticket) {
            this.ticket = ticket;
        }

        /** Returns whether FreeRADIUS is at work on it: a second time it would refuse it. */
        private boolean isUnderWay(Packet packet) {
            Request before = last;
            return before != null
                    && System.nanoTime() - before.at() < PATIENCE_NANOS
                    && Arrays.equals(before.packet().bytes(), packet.bytes());
        }

        /** Answers the device's request as it came last. */
        private void answer(int code, List<Attribute> attributes) {
            back.send(code, attributes);
        }
    }

    /** A device's request that is with FreeRADIUS. */
    private record Request(
            Packet packet, Device device, InetSocketAddress from, Answer answer, long at) {

        EapRequest eap() {
            return new EapRequest(packet, device, from);
        }
    }

    /** A request on its way, by the number that it has there. */
    private record Sent(Conversation conversation, Request request, byte[] bytes, long at) {}

    /** Starts FreeRADIUS beside this process. */
    public Tunnels(
            Path directory,
            TunnelSettings settings,
            SecureRandom random,
            EapLogins logins,
            Clock clock)
            throws IOException {
        this.logins = logins;
        this.methods = new PasswordMethods(random, logins);
        this.settings = settings;
        this.random = random;
        String word = new BigInteger(160, random).toString(36);
        this.secret = word.getBytes(StandardCharsets.UTF_8);
        this.inner = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        inner.setReceiveBufferSize(BUFFER_BYTES);
        this.process = new TunnelProcess(directory, settings, word, inner.getLocalPort(), clock);
        for (int i = 0; i < LINES; i++) {
            lines[i] = new Line();
        }
        Threads.start("tunnels-inner", this::answerInner);
    }

    /**
     * Returns whether a request is one for tunnels: it begins a conversation by EAP, or goes on
     * with one that began here. Without FreeRADIUS for long there are none.
     */
    public boolean isTheirs(Packet packet) {
        if (packet.first(Attribute.EAP_MESSAGE).isEmpty() || isGone()) {
            return false;
        }
        EapMessage message = EapMessage.of(packet);
        if (message.type() == EapMessage.NAK) {
            return TlsFailures.wantsTunnel(message, settings.users().isPresent())
                    || !(message.wants(EapMessage.MSCHAPV2) || message.wants(EapMessage.MD5));
        }
        return message.type() == EapMessage.IDENTITY
                || packet.first(Attribute.STATE).map(this::isKnown).orElse(true);
    }

    /** Returns whether FreeRADIUS has been silent for longer than a new start of it takes. */
    public boolean isGone() {
        return System.nanoTime() - heard > GONE_NANOS;
    }

    /** Returns whether FreeRADIUS has been silent for longer than a device waits for an answer. */
    public boolean isSilent() {
        return System.nanoTime() - heard > PATIENCE_NANOS;
    }

    /** Returns whether the certificate and key files are unusable, and earlier ones serve. */
    public boolean usesPreviousCertificate() {
        return process.usesPreviousCertificate();
    }

    /**
     * Waits until FreeRADIUS has answered once, for a second at most: a request that it misses
     * costs the user the device's next repetition.
     */
    public void awaitStart() {
        try {
            for (long waited = 0; waited < START_MILLIS; waited += KNOCK_MILLIS) {
                lines[0].probe();
                if (started.await(KNOCK_MILLIS, TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Asks FreeRADIUS whether it is there, and looks for new certificates; for each second. */
    public void probe() {
        lines[0].probe();
        process.killIfHung(heard);
        try {
            process.look();
        } catch (IOException e) {
            // A certificate that is being replaced may not be there for a moment.
            LOG.log(System.Logger.Level.DEBUG, "the certificates cannot be read now", e);
        }
    }

    private synchronized boolean isKnown(Attribute state) {
        return states.containsKey(ByteBuffer.wrap(state.value()));
    }

    /**
     * Passes a request on.
     *
     * @return whether there will be an answer
     */
    public boolean pass(Packet packet, Device device, InetSocketAddress from, Answer answer) {
        if (process.port() == 0) {
            return false;
        }
        Conversation conversation = conversation(packet);
        conversation.back = answer;
        if (conversation.isUnderWay(packet)) {
            return true;
        }
        conversation.last =
                new Request(packet, device, from, conversation::answer, System.nanoTime());
        Line line;
        synchronized (this) {
            next = (next + 1) % LINES;
            line = lines[next];
        }
        boolean sent = line.send(conversation);
        if (!sent) {
            conversation.last = null;
        }
        return sent;
    }

    private synchronized Conversation conversation(Packet packet) {
        forget(conversations);
        forget(states);
        Conversation known =
                packet.first(Attribute.STATE)
                        .map(state -> states.get(ByteBuffer.wrap(state.value())))
                        .orElse(null);
        if (known != null) {
            return known;
        }
        Conversation begun = new Conversation(new BigInteger(80, random).toString(36));
        conversations.put(begun.ticket, begun);
        return begun;
    }

    private static void forget(Map<?, Conversation> map) {
        Iterator<Conversation> oldest = map.values().iterator();
        while (oldest.hasNext()
                && (System.nanoTime() - oldest.next().began > KEPT_NANOS || map.size() > MOST)) {
            oldest.remove();
        }
    }

    /** One socket to FreeRADIUS: it can have 256 requests under way. */
    private final class Line {

        private final DatagramSocket socket =
                new DatagramSocket(0, InetAddress.getLoopbackAddress());
        private final RadiusRequests requests = new RadiusRequests(random, secret);
        private final Sent[] sent = new Sent[256];

        Line() throws IOException {
            socket.setReceiveBufferSize(BUFFER_BYTES);
            Threads.start("tunnels-outer", this::receive);
        }

        synchronized boolean send(Conversation conversation) {
            Packet packet = conversation.last.packet();
            List<Attribute> attributes = new ArrayList<>();
            for (Attribute one : packet.attributes()) {
                boolean needed =
                        one.type() == Attribute.USER_NAME
                                || one.type() == Attribute.EAP_MESSAGE
                                || one.type() == Attribute.STATE
                                || one.type() == FRAMED_MTU;
                if (one.vendor() == 0 && needed) {
                    attributes.add(one);
                }
            }
            attributes.add(RadiusRequests.text(NAS_IDENTIFIER, conversation.ticket));
            byte[] bytes =
                    requests.login(
                            true, requests.authenticator(), attributes.toArray(new Attribute[0]));
            Sent before = sent[bytes[1] & 0xff];
            long now = System.nanoTime();
            if (before != null && now - before.at() < PATIENCE_NANOS) {
                return false;
            }
            sent[bytes[1] & 0xff] = new Sent(conversation, conversation.last, bytes, now);
            return send(bytes);
        }

        synchronized void probe() {
            byte[] bytes = requests.status();
            sent[bytes[1] & 0xff] = new Sent(null, null, bytes, 0);
            if (process.port() != 0) {
                send(bytes);
            }
        }

        private boolean send(byte[] bytes) {
            try {
                socket.send(
                        new DatagramPacket(
                                bytes,
                                bytes.length,
                                InetAddress.getLoopbackAddress(),
                                process.port()));
                return true;
            } catch (IOException | IllegalArgumentException e) {
                LOG.log(System.Logger.Level.DEBUG, "FreeRADIUS is between two starts", e);
                return false;
            }
        }

        private void receive() {
            DatagramPacket datagram = new DatagramPacket(new byte[Packet.LONGEST], Packet.LONGEST);
            while (!closed) {
                try {
                    socket.receive(datagram);
                    Packet answer =
                            Packet.read(
                                    ByteBuffer.wrap(datagram.getData(), 0, datagram.getLength()));
                    Sent request = taken(answer);
                    if (request != null) {
                        passBack(answer, request);
                    }
                } catch (PortUnreachableException | MalformedPacketException e) {
                    LOG.log(System.Logger.Level.DEBUG, "no answer of FreeRADIUS", e);
                } catch (IOException e) {
                    if (!closed) {
                        LOG.log(System.Logger.Level.ERROR, "a line to FreeRADIUS is broken", e);
                    }
                    return;
                } catch (RuntimeException | Error e) {
                    LOG.log(System.Logger.Level.ERROR, "a login by tunnel failed", e);
                }
            }
        }

        private synchronized Sent taken(Packet answer) {
            Sent request = sent[answer.identifier()];
            if (request == null || !requests.isAnswered(request.bytes(), answer)) {
                return null;
            }
            sent[answer.identifier()] = null;
            heard = System.nanoTime();
            started.countDown();
            return request.conversation() == null ? null : request;
        }
    }

    private void passBack(Packet answer, Sent sent) {
        Request request = sent.request();
        Conversation conversation = sent.conversation();
        LoginVerdict verdict = conversation.verdict;
        if (verdict != null && verdict.outcome() == LoginVerdict.Outcome.UNKNOWN) {
            // FreeRADIUS's refusal is not for the device, which is to ask the other server.
            return;
        }
        List<Attribute> attributes = new ArrayList<>();
        for (Attribute one : answer.attributes()) {
            if (HopKey.isMppe(one)) {
                attributes.add(forDevice(one, sent));
            } else if (one.vendor() == 0
                    && (one.type() == Attribute.EAP_MESSAGE || one.type() == Attribute.STATE)) {
                attributes.add(one);
            }
        }
        switch (answer.code()) {
            case Packet.ACCESS_CHALLENGE -> {
                synchronized (this) {
                    answer.first(Attribute.STATE)
                            .ifPresent(s -> states.put(ByteBuffer.wrap(s.value()), conversation));
                }
                request.answer().send(Packet.ACCESS_CHALLENGE, attributes);
            }
            case Packet.ACCESS_ACCEPT -> accept(answer, conversation, request, attributes);
            default -> {
                if (verdict == null || verdict.outcome() == LoginVerdict.Outcome.ACCEPTED) {
                    logins.recordFailure(
                            request.eap(),
                            EapLogins.TUNNEL,
                            TlsFailures.explain(
                                    request.packet(), answer, settings.users().isPresent()));
                }
                request.answer().send(Packet.ACCESS_REJECT, attributes);
            }
        }
    }

    private Attribute forDevice(Attribute key, Sent sent) {
        byte[] ours = new byte[16];
        System.arraycopy(sent.bytes(), 4, ours, 0, 16);
        Request request = sent.request();
        return new HopKey(secret, ours)
                .reencrypt(
                        key,
                        new HopKey(request.device().secret(), request.packet().authenticator()));
    }

    private void accept(
            Packet answer, Conversation conversation, Request request, List<Attribute> attributes) {
        LoginVerdict verdict = conversation.verdict;
        if (verdict != null) {
            finish(verdict, conversation.user, request, attributes);
            return;
        }
        // Only a certificate opens without a word of ours, and FreeRADIUS says whose it is.
        CertificateNames names = TlsResult.names(answer);
        if (names.isEmpty()) {
            String why = "the certificate has no common name, user principal name or DNS name";
            logins.recordFailure(request.eap(), EapLogins.TUNNEL, why);
            finish(
                    new LoginVerdict(LoginVerdict.Outcome.REFUSED, why, "", List.of()),
                    "",
                    request,
                    attributes);
            return;
        }
        logins.checkCertificate(
                request.eap(),
                names,
                (name, decided) -> finish(decided, name, request, attributes));
    }

    /** The name in the answer is the one for accounting: outside of a tunnel may stand any. */
    private static void finish(
            LoginVerdict verdict, String user, Request request, List<Attribute> attributes) {
        if (verdict.outcome() == LoginVerdict.Outcome.UNKNOWN) {
            return;
        }
        if (verdict.outcome() != LoginVerdict.Outcome.ACCEPTED) {
            LoginVerdict refusal =
                    new LoginVerdict(LoginVerdict.Outcome.ACCEPTED, "", "", attributes)
                            .turnedDown("", "");
            request.answer().send(Packet.ACCESS_REJECT, refusal.answer());
            return;
        }
        for (Attribute one : verdict.answer()) {
            if (!EapRequest.isCredential(one) && !HopKey.isMppe(one)) {
                attributes.add(one);
            }
        }
        attributes.add(RadiusRequests.text(Attribute.USER_NAME, user));
        request.answer().send(Packet.ACCESS_ACCEPT, attributes);
    }

    private void answerInner() {
        while (!closed) {
            DatagramPacket datagram = new DatagramPacket(new byte[Packet.LONGEST], Packet.LONGEST);
            try {
                inner.receive(datagram);
                Packet packet =
                        Packet.read(ByteBuffer.wrap(datagram.getData(), 0, datagram.getLength()));
                if (Proof.hasMessageAuthenticator(packet, secret)) {
                    decide(packet, (InetSocketAddress) datagram.getSocketAddress());
                }
            } catch (MalformedPacketException e) {
                LOG.log(System.Logger.Level.DEBUG, "a login in a tunnel gets no answer", e);
            } catch (IOException e) {
                if (!closed) {
                    LOG.log(System.Logger.Level.ERROR, "tunnels are not answered any more", e);
                }
                return;
            } catch (RuntimeException | Error e) {
                LOG.log(System.Logger.Level.ERROR, "a login in a tunnel was not understood", e);
            }
        }
    }

    private void decide(Packet packet, InetSocketAddress back) {
        Conversation conversation;
        synchronized (this) {
            conversation = conversations.get(packet.text(NAS_IDENTIFIER));
        }
        if (conversation == null || conversation.last == null) {
            return;
        }
        methods.answerInner(
                conversation.last.eap().withInner(packet, secret),
                conversation.ticket,
                settings.options().innerMethod(),
                verdict -> {
                    if (verdict.outcome() != LoginVerdict.Outcome.CHALLENGED) {
                        conversation.user = packet.text(Attribute.USER_NAME);
                        conversation.verdict = verdict;
                    }
                    answerInner(packet, verdict, back);
                });
    }

    private void answerInner(Packet packet, LoginVerdict verdict, InetSocketAddress back) {
        int code =
                switch (verdict.outcome()) {
                    case ACCEPTED -> Packet.ACCESS_ACCEPT;
                    // Silence would make FreeRADIUS leave this server alone, for all users.
                    case REFUSED, UNKNOWN -> Packet.ACCESS_REJECT;
                    case CHALLENGED -> Packet.ACCESS_CHALLENGE;
                };
        List<Attribute> attributes =
                verdict.answer().stream().filter(EapRequest::isCredential).toList();
        byte[] answer = Proof.answer(packet, code, attributes, secret);
        try {
            inner.send(new DatagramPacket(answer, answer.length, back));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "an answer could not be sent into a tunnel", e);
        }
    }

    @Override
    public void close() {
        closed = true;
        process.close();
        inner.close();
        for (Line line : lines) {
            line.socket.close();
        }
    }
}
