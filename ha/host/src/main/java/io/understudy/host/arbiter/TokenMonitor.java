package io.understudy.host.arbiter;

import io.understudy.core.casting.GatewayListener;
import io.understudy.core.casting.TokenStep;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Keeps the gateway open as the token device, and receives its frames on its own thread. */
public final class TokenMonitor implements AutoCloseable {
    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final Duration IDLE = Duration.ofMillis(20);

    /** After so long without a reply, the interface or the device's address may be another one. */
    private static final Duration REOPEN_AFTER = Duration.ofSeconds(5);

    private final NodeConfiguration node;
    private final GatewayMonitor gateway;
    private volatile Optional<TokenDevice> device = Optional.empty();
    private volatile Optional<Phrase> failure = Optional.empty();
    private volatile boolean closed;

    public TokenMonitor(NodeConfiguration node, GatewayMonitor gateway) {
        this.node = node;
        this.gateway = gateway;
    }

    /** Starts the thread. */
    public void start(GatewayListener listener) {
        Threads.createUrgent("gateway-tokens", () -> run(listener)).start();
    }

    /** Identifies the device and both tokens; empty if there is no usable device. */
    public Optional<String> device() {
        return device.map(TokenDevice::id);
    }

    /** Sends a step's frames, unless the device is another one by now. Does not block. */
    public void send(String id, TokenStep step) {
        device.filter(open -> open.id().equals(id)).ifPresent(open -> open.send(step));
    }

    /** Returns why there is no usable device. */
    public Optional<Phrase> problem() {
        return failure;
    }

    private void run(GatewayListener listener) {
        while (!closed) {
            try {
                if (gateway.hasAnswered()) {
                    TokenDevice opened = TokenDevice.open(node, gateway.neighbour());
                    use(Optional.of(opened));
                    failure = Optional.empty();
                    receive(opened, listener);
                }
                LockSupport.parkNanos(IDLE.toNanos());
            } catch (IOException e) {
                use(Optional.empty());
                failure = Optional.of(Phrase.cause(e));
                LockSupport.parkNanos(RETRY.toNanos());
            }
        }
        use(Optional.empty());
    }

    private void use(Optional<TokenDevice> next) {
        Optional<TokenDevice> before = device;
        device = next;
        before.ifPresent(TokenDevice::close);
    }

    /** A pause of this host is no silence, so the time is counted in waits. */
    private void receive(TokenDevice opened, GatewayListener listener) throws IOException {
        Duration silence = Duration.ZERO;
        while (!closed
                && silence.compareTo(REOPEN_AFTER) < 0
                && opened.neighbour().equals(gateway.neighbour())) {
            long began = System.nanoTime();
            boolean replied = opened.receive(listener);
            long waited = Math.min(System.nanoTime() - began, TokenDevice.WAIT.toNanos());
            silence = replied ? Duration.ZERO : silence.plusNanos(waited);
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
