package io.understudy.aaa.server;

import io.understudy.aaa.change.Contacts;
import io.understudy.aaa.drop.DropReason;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.MalformedPacketException;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.packet.Proof;
import io.understudy.aaa.policy.Device;
import io.understudy.aaa.policy.Policy;
import io.understudy.aaa.traffic.FailureCause;
import io.understudy.aaa.traffic.PortMonitor;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The steps of both ports before a decision: which device asks, is it proven, was it asked before.
 */
abstract class Desk implements Door.Visitor {

    private static final System.Logger LOG = System.getLogger(Desk.class.getName());

    private final Supplier<Optional<Policy>> policies;
    private final PortMonitor monitor;
    private final Shares shares;
    private final Contacts contacts;
    private final RecentRequests recent = new RecentRequests();
    private final PendingRequests pending = new PendingRequests();

    Desk(
            Supplier<Optional<Policy>> policies,
            PortMonitor monitor,
            int mostOfOne,
            Contacts contacts) {
        this.policies = policies;
        this.monitor = monitor;
        this.shares = new Shares(mostOfOne);
        this.contacts = contacts;
    }

    @Override
    public final void receive(ByteBuffer datagram, InetSocketAddress from, DatagramChannel back) {
        try {
            DropReason reason = work(datagram, from, back);
            if (reason != null) {
                monitor.dropped(reason, from);
            }
        } catch (MalformedPacketException e) {
            monitor.dropped(DropReason.MALFORMED, from);
        } catch (RuntimeException e) {
            // Silence, so that the device asks the other server.
            monitor.dropped(DropReason.FAILED, from);
            LOG.log(System.Logger.Level.ERROR, "a request of " + from + " failed", e);
        }
    }

    /** Returns why there will be no answer; null if there is one now or later. */
    private synchronized DropReason work(
            ByteBuffer datagram, InetSocketAddress from, DatagramChannel back)
            throws MalformedPacketException {
        Policy policy = policies.get().orElse(null);
        if (policy == null) {
            return DropReason.CANNOT_KNOW;
        }
        Device device = policy.device(from.getAddress()).orElse(null);
        if (device == null) {
            return DropReason.UNKNOWN_DEVICE;
        }
        long nanos = System.nanoTime();
        if (!shares.isWithin(from.getAddress(), nanos)) {
            return DropReason.TOO_MANY;
        }
        Packet packet = Packet.read(datagram);
        RecentRequests.Request before = recent.repeated(packet, from, nanos);
        if (before != null) {
            byte[] answer = before.answer();
            if (answer == null) {
                return DropReason.REPEATED;
            }
            RadiusCall.send(answer, from, back);
            if (before.countResend() > 1) {
                monitor.failed(
                        hasWrongSecret(packet, device, answer)
                                ? FailureCause.WRONG_SECRET
                                : FailureCause.RESPONSES_IGNORED,
                        from.getAddress());
            }
            return null;
        }
        DropReason objection = objection(packet, device, from);
        if (objection != null) {
            return objection;
        }
        contacts.heard(from.getAddress(), back);
        Consumer<byte[]> reply = answer -> RadiusCall.send(answer, from, back);
        return dispatch(begin(packet, device, from, reply, nanos), policy);
    }

    /** Takes a request from a RadSec connection, on which nothing is retransmitted. */
    final synchronized void receiveOverTls(
            Packet packet, Device device, InetSocketAddress from, Consumer<byte[]> reply) {
        try {
            long nanos = System.nanoTime();
            DropReason reason =
                    shares.isWithin(from.getAddress(), nanos)
                            ? objection(packet, device, from)
                            : DropReason.TOO_MANY;
            if (reason == null) {
                RadiusCall call = begin(packet, device, from, reply, nanos);
                reason = dispatch(call, policies.get().orElseThrow());
            }
            if (reason != null) {
                monitor.dropped(reason, from);
            }
        } catch (RuntimeException e) {
            monitor.dropped(DropReason.FAILED, from);
            LOG.log(System.Logger.Level.ERROR, "a request of " + from + " failed", e);
        }
    }

    private RadiusCall begin(
            Packet packet,
            Device device,
            InetSocketAddress from,
            Consumer<byte[]> reply,
            long nanos) {
        Consumer<byte[]> report =
                answer -> {
                    if (hasWrongSecret(packet, device, answer)) {
                        monitor.failed(FailureCause.WRONG_SECRET, from.getAddress());
                    } else if (packet.code() == Packet.STATUS_SERVER) {
                        monitor.verified(from.getAddress());
                    } else {
                        monitor.served(from.getAddress());
                    }
                };
        return new RadiusCall(
                packet, device, from, reply.andThen(report), recent.begin(packet, from, nanos));
    }

    private static boolean hasWrongSecret(Packet request, Device device, byte[] answer) {
        return UnsignedLogins.hasWrongSecret(
                request, device.secret(), answer[0] == Packet.ACCESS_REJECT);
    }

    /** Reports the requests that are overdue, as failures with this cause. */
    final void reportUnanswered(FailureCause cause) {
        pending.removeOverdue(System.nanoTime()).forEach(from -> monitor.failed(cause, from));
    }

    private DropReason dispatch(RadiusCall call, Policy policy) {
        if (call.packet().code() == Packet.STATUS_SERVER) {
            call.answer(statusAnswer(), List.of());
            return null;
        }
        DropReason reason = take(call, policy);
        if (reason == null) {
            pending.add(call, System.nanoTime());
        }
        return reason;
    }

    private DropReason objection(Packet packet, Device device, InetSocketAddress from) {
        if (packet.code() != Packet.STATUS_SERVER) {
            return prove(packet, device, from);
        }
        if (packet.first(Attribute.MESSAGE_AUTHENTICATOR).isEmpty()) {
            return DropReason.NO_MESSAGE_AUTHENTICATOR;
        }
        return Proof.hasMessageAuthenticator(packet, device.secret())
                ? null
                : DropReason.WRONG_SECRET;
    }

    /** Returns what tells that this port is served (RFC 5997). */
    abstract int statusAnswer();

    /** Returns why a request is not to be believed; null if it is. */
    abstract DropReason prove(Packet packet, Device device, InetSocketAddress from);

    /** Works on a new request; returns why there will be no answer, or null. */
    abstract DropReason take(RadiusCall call, Policy policy);

    /** Reports the nanoseconds from each request to its response. Call it before the start. */
    void reportResponseTimes(LongConsumer observer) {
        recent.reportResponseTimes(observer);
    }

    void drop(DropReason reason, RadiusCall call) {
        call.request().exempt();
        monitor.dropped(reason, call.from());
    }
}
