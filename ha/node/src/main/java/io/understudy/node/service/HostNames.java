package io.understudy.node.service;

import io.understudy.core.config.address.IpAddress;
import io.understudy.os.threads.Threads;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/**
 * The addresses of hosts that probes name. A probe waits for a name server the first time only, and
 * no longer than it may take; later it gets the last address at once, while that is looked up again
 * on a thread of its own. So a name server that is silent or away lets no service fail. Safe for
 * use by several threads.
 */
final class HostNames {

    private static final System.Logger LOG = System.getLogger(HostNames.class.getName());
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Far more than the services of a node name; then all are looked up anew. */
    private static final int MOST = 1_000;

    private final LookUp lookUp;
    private final LongSupplier nanos;
    private final Map<String, Known> known = new HashMap<>();

    /** Asks a name server; may take as long as that likes. */
    interface LookUp {
        InetAddress find(String host) throws UnknownHostException;
    }

    /** The addresses known of a host; at most one look-up of it is under way. */
    private static final class Known {
        private InetAddress address;

        /** When the look-up began that found it. */
        private long since;

        private long begun;
        private FutureTask<InetAddress> underWay;
    }

    HostNames(LookUp lookUp, LongSupplier nanos) {
        this.lookUp = lookUp;
        this.nanos = nanos;
    }

    /**
     * Returns a host's address.
     *
     * @param host a name, or an address as numbers
     * @param limit how long the first look-up may take
     * @throws IOException if the name leads to no address, or no name server says so in time
     */
    InetAddress find(String host, Duration limit) throws IOException {
        if (host.startsWith("[") || IpAddress.parse(host).isPresent()) {
            return InetAddress.getByName(host);
        }
        FutureTask<InetAddress> answer;
        synchronized (known) {
            if (known.size() >= MOST) {
                known.clear();
            }
            Known one = known.computeIfAbsent(host, h -> new Known());
            boolean old = one.address == null || nanos.getAsLong() - one.since >= FRESH_NANOS;
            if (old && one.underWay == null) {
                begin(host, one);
            }
            if (one.address != null) {
                return one.address;
            }
            answer = one.underWay;
        }
        return await(host, answer, limit);
    }

    private void begin(String host, Known one) {
        one.begun = nanos.getAsLong();
        one.underWay =
                new FutureTask<>(() -> lookUp.find(host)) {
                    @Override
                    protected void done() {
                        keep(host, one, this);
                    }
                };
        Threads.start("understudy-name-" + host, one.underWay);
    }

    private void keep(String host, Known one, FutureTask<InetAddress> answer) {
        synchronized (known) {
            one.underWay = null;
            try {
                one.address = answer.get();
                one.since = one.begun;
            } catch (ExecutionException e) {
                LOG.log(System.Logger.Level.DEBUG, "looking up " + host, e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static InetAddress await(String host, FutureTask<InetAddress> answer, Duration limit)
            throws IOException {
        try {
            return answer.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new PhrasedIOException(Phrase.of("service.name-unresolved", host), e);
        } catch (TimeoutException e) {
            throw new PhrasedIOException(
                    Phrase.of("service.name-server-late", limit.toMillis(), host), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("looking up " + host, e);
        }
    }
}
