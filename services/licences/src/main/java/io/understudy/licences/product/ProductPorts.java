package io.understudy.licences.product;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;

/** The ports at which products call by HTTPS; addresses come and go while the service runs. */
public final class ProductPorts implements Closeable {

    private static final System.Logger LOG = System.getLogger(ProductPorts.class.getName());
    private static final int THREADS = 32;

    /** After a failover all products come back at once. */
    private static final int WAITING = 2048;

    /**
     * The JDK's server keeps 60 KB of buffers for each connection of a burst, even a closed one,
     * until it has dispatched the whole burst. They may take half of the heap.
     */
    private static final long MAX_CONNECTIONS =
            Math.min(4096, Runtime.getRuntime().maxMemory() / 120_000);

    /** The JDK's server takes these limits as system properties only, before its first use. */
    private static final Map<String, String> LIMITS =
            Map.of(
                    "sun.net.httpserver.maxReqTime", "60",
                    "sun.net.httpserver.maxRspTime", "120",
                    "sun.net.httpserver.nodelay", "true",
                    "jdk.httpserver.maxConnections", Long.toString(MAX_CONNECTIONS));

    private final int port;
    private final SSLContext tls;
    private final HttpHandler routes;
    private final ProductThreads threads;
    private final Map<String, HttpsServer> open = new HashMap<>();
    private final Set<String> refused = new HashSet<>();

    public ProductPorts(int port, SSLContext tls, HttpHandler routes) {
        applyLimits();
        this.port = port;
        this.tls = tls;
        this.routes = routes;
        this.threads = new ProductThreads(THREADS, WAITING, System::nanoTime);
    }

    /** Sets the limits. Call it before any HTTP server of this process is created. */
    public static void applyLimits() {
        LIMITS.forEach(System.getProperties()::putIfAbsent);
    }

    /** Returns whether the connection limit may be reached. The JDK's server offers no count. */
    public static boolean isFull() {
        String[] descriptors = new File("/proc/self/fd").list();
        return descriptors == null || descriptors.length >= MAX_CONNECTIONS;
    }

    /** Returns a count that grows while requests wait behind slow clients. */
    public long crowdedCount() {
        return threads.crowdedCount();
    }

    /** Listens at an address for good. */
    public synchronized void listen(String address) throws IOException {
        HttpsServer server = HttpsServer.create();
        try {
            server.bind(new InetSocketAddress(InetAddress.getByName(address), port), WAITING);
        } catch (IOException e) {
            // Only a server that has run gives its socket back.
            server.start();
            server.stop(0);
            throw new IOException(
                    "port " + port + " of " + address + " cannot be had: " + e.getMessage(), e);
        }
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.setExecutor(threads);
        server.createContext("/", routes).getFilters().add(threads);
        server.start();
        open.put(address, server);
    }

    /**
     * Listens at addresses or leaves them; one that cannot be had yet is tried at the next call.
     */
    public synchronized void keep(List<String> addresses, boolean wanted) {
        for (String address : addresses) {
            if (!wanted) {
                Optional.ofNullable(open.remove(address)).ifPresent(server -> server.stop(0));
            } else if (!open.containsKey(address)) {
                try {
                    listen(address);
                    refused.remove(address);
                } catch (IOException e) {
                    if (refused.add(address)) {
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "{0}; it is tried again",
                                e.getMessage());
                    }
                }
            }
        }
    }

    @Override
    public synchronized void close() throws IOException {
        open.values().forEach(server -> server.stop(0));
        open.clear();
        threads.close();
    }
}
