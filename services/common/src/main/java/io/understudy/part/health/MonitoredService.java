package io.understudy.part.health;

import java.io.Closeable;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/** A built-in service that has started, as its node monitors it. */
public interface MonitoredService extends Closeable {

    /**
     * Sends the service a request as a client would. Called from one thread at a time; returns
     * within about three seconds, also while the database hangs.
     */
    Health checkHealth();

    /** Returns the {@link KeyFingerprint} of the key that both nodes must share, if it has one. */
    Optional<String> keyFingerprint();

    /**
     * Sends a client's request to this service on the host that has an address, and returns within
     * a second whether it was answered. False if the service has no port for clients.
     */
    default boolean answersAt(InetAddress address) {
        return false;
    }

    /** Returns the work that is failing now. Does not block. */
    List<ServiceFault> faults();
}
