package io.understudy.aaa.proxy;

import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.proxy.ProxySettings.Server;
import io.understudy.aaa.radsec.RadSecTls;
import io.understudy.part.health.ServiceFault;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * One port of a home server: its connections, and whether it is up. A federation's proxy is silent
 * for a realm whose own server is down, so one timeout proves nothing. The server counts as down
 * only if nothing came from it meanwhile, not even the response to a Status-Server (RFC 5997).
 */
final class HomeServer {

    private static final System.Logger LOG = System.getLogger(HomeServer.class.getName());
    private static final int MAX_CONNECTIONS = 8;
    private static final long IDLE_PROBE_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final long DOWN_PROBE_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long FAULT_AFTER_NANOS = TimeUnit.SECONDS.toNanos(8);
    private static final long FAULT_EXPIRY_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final int FAULT_FAILURES = 3;

    private final Server server;
    private final int port;
    private final Optional<RadSecTls> tls;
    private final SecureRandom random;
    private final List<HomeConnection> connections = new CopyOnWriteArrayList<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicBoolean down = new AtomicBoolean();
    private final AtomicInteger failures = new AtomicInteger();
    private volatile long lastResponseNanos = System.nanoTime() - IDLE_PROBE_NANOS;
    private volatile long lastFailureNanos;
    private volatile long downSinceNanos;
    private volatile String lastError = "";
    private volatile boolean answersProbes;
    private volatile boolean closed;
    private long lastProbeNanos = lastResponseNanos;

    HomeServer(Server server, int port, Optional<RadSecTls> tls, SecureRandom random) {
        this.server = server;
        this.port = port;
        this.tls = tls;
        this.random = random;
    }

    /** A server that ignores Status-Server gets another chance after a minute. */
    boolean isDown() {
        return down.get() && (answersProbes || System.nanoTime() - lastFailureNanos < RETRY_NANOS);
    }

    /** Returns a fault while requests or probes keep failing and nothing comes from the server. */
    Optional<ServiceFault> fault() {
        int count = failures.get();
        if (count < FAULT_FAILURES
                || lastFailureNanos - downSinceNanos < FAULT_AFTER_NANOS
                || System.nanoTime() - lastFailureNanos > FAULT_EXPIRY_NANOS) {
            return Optional.empty();
        }
        return Optional.of(
                new ServiceFault(
                        ServiceFault.Kind.HOME_SERVER,
                        server.name(),
                        "",
                        Map.of(
                                "address",
                                server.host(),
                                "port",
                                Integer.toString(port),
                                "count",
                                Integer.toString(count),
                                "error",
                                lastError)));
    }

    /** Sends a request without blocking. One of the callbacks runs within the server's timeout. */
    void send(ForwardedRequest request, Consumer<Packet> onResponse, Consumer<String> onFailure) {
        long sent = System.nanoTime();
        boolean probe = request.code() == Packet.STATUS_SERVER;
        Optional<CompletableFuture<Packet>> response = enqueue(request);
        if (response.isEmpty()) {
            onFailure.accept("too many open requests");
            return;
        }
        waiting.addAndGet(probe ? 0 : 1);
        response.get()
                .handle(
                        (packet, error) -> {
                            waiting.addAndGet(probe ? 0 : -1);
                            if (error == null) {
                                markUp();
                                onResponse.accept(packet);
                            } else if (!closed) {
                                if (lastResponseNanos - sent < 0
                                        && (!probe
                                                || answersProbes
                                                || error instanceof IOException)) {
                                    markDown(error.getMessage());
                                }
                                onFailure.accept(error.getMessage());
                            }
                            return null;
                        })
                .exceptionally(
                        error -> {
                            LOG.log(System.Logger.Level.ERROR, "a proxied request failed", error);
                            return null;
                        });
    }

    private synchronized Optional<CompletableFuture<Packet>> enqueue(ForwardedRequest request) {
        connections.removeIf(HomeConnection::isClosed);
        for (HomeConnection connection : connections) {
            Optional<CompletableFuture<Packet>> response = connection.send(request);
            if (response.isPresent()) {
                return response;
            }
        }
        if (closed || connections.size() >= MAX_CONNECTIONS) {
            return Optional.empty();
        }
        HomeConnection added = new HomeConnection(server, port);
        Optional<CompletableFuture<Packet>> response = added.send(request);
        connections.add(added);
        added.start(tls);
        return response;
    }

    private void markUp() {
        failures.set(0);
        lastResponseNanos = System.nanoTime();
        if (down.getAndSet(false)) {
            LOG.log(System.Logger.Level.INFO, "{0} is up again", this);
        }
    }

    /** The next connection resolves the name again, and replaces one that a firewall dropped. */
    private void markDown(String reason) {
        lastFailureNanos = System.nanoTime();
        lastError = ServiceFault.excerpt(reason);
        if (failures.getAndIncrement() == 0) {
            downSinceNanos = lastFailureNanos;
        }
        if (!down.getAndSet(true)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0} is down: {1}. Check that it runs, and has this node as a client with the right secret or certificate",
                    this,
                    reason);
        }
        connections.forEach(HomeConnection::retire);
    }

    /** Handles timeouts and probes; called from one thread, several times a second. */
    void tick() {
        connections.forEach(HomeConnection::tick);
        long now = System.nanoTime();
        long interval = waiting.get() > 0 ? server.timeout().toNanos() / 3 : IDLE_PROBE_NANOS;
        if (Math.min(now - lastResponseNanos, now - lastProbeNanos)
                > (down.get() ? DOWN_PROBE_NANOS : interval)) {
            lastProbeNanos = now;
            send(
                    ForwardedRequest.status(server, random),
                    response -> answersProbes = true,
                    failure -> {});
        }
    }

    void close() {
        synchronized (this) {
            closed = true;
        }
        connections.forEach(connection -> connection.close("the server is stopping"));
    }

    @Override
    public String toString() {
        return "home server " + server.name() + " (" + server.host() + " port " + port + ")";
    }
}
