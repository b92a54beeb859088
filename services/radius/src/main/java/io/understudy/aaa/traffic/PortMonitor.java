package io.understudy.aaa.traffic;

import io.understudy.aaa.drop.DropReason;
import io.understudy.aaa.drop.Drops;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Where the listener of one protocol reports what became of each request. Thread-safe. */
public record PortMonitor(Protocol protocol, Drops drops, ClientTraffic clients) {

    /** Reports a valid response, which may be a reject. */
    public void served(InetAddress from) {
        clients.served(protocol, from);
    }

    /** Reports a valid Status-Server, which proves only that the secret is right. */
    public void verified(InetAddress from) {
        clients.verified(protocol, from);
    }

    /** Reports a request that got no usable response. */
    public void failed(FailureCause cause, InetAddress from) {
        clients.failed(protocol, from, cause);
    }

    /** Reports a dropped packet, whoever sent it. */
    public void dropped(DropReason reason, InetSocketAddress from) {
        drops.count(reason, from);
        FailureCause cause =
                switch (reason) {
                    case UNKNOWN_DEVICE, CANNOT_KNOW, REPEATED -> null;
                    case TOO_MANY -> FailureCause.RATE_LIMIT;
                    case MALFORMED -> FailureCause.MALFORMED;
                    case WRONG_KIND -> FailureCause.WRONG_PORT;
                    case WRONG_SECRET -> FailureCause.WRONG_SECRET;
                    case NO_MESSAGE_AUTHENTICATOR -> FailureCause.NO_MESSAGE_AUTHENTICATOR;
                    case BUSY -> FailureCause.OVERLOAD;
                    case FAILED -> FailureCause.UNDECIDED;
                };
        if (cause != null) {
            failed(cause, from.getAddress());
        }
    }
}
