package io.understudy.aaa.policy;

import io.understudy.os.threads.Threads;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/**
 * The addresses of a NAS that is entered by name. They are looked up in the background, so no
 * packet waits for DNS, and the last answer stays valid while DNS fails.
 */
public final class HostName {
    private static final System.Logger LOG = System.getLogger(HostName.class.getName());
    private static final Pattern SYNTAX =
            Pattern.compile("([\\w.-]{1,190}\\.)?[A-Za-z][\\w-]{0,62}\\.?");
    private static final long REFRESH_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int FIRST_WAIT_SECONDS = 2;
    private static final int THREADS = 4;

    /** Shared by successive policies, so that a reload during a DNS outage loses no device. */
    private static final BoundedCache<String, HostName> KNOWN = new BoundedCache<>();

    /** Its queue holds at most one lookup for each name. */
    private static final ExecutorService RESOLVER = Threads.blocking("radius-dns", THREADS);

    private final String name;
    private final CompletableFuture<Void> firstLookup =
            new CompletableFuture<Void>()
                    .completeOnTimeout(null, FIRST_WAIT_SECONDS, TimeUnit.SECONDS);
    private final AtomicBoolean resolving = new AtomicBoolean();
    private volatile List<InetAddress> addresses = List.of();
    private volatile long due = System.nanoTime();

    private HostName(String name) {
        this.name = name;
    }

    /** Returns whether a text has the syntax of a host name. */
    public static boolean isValid(String text) {
        return SYNTAX.matcher(text).matches();
    }

    /** Starts to resolve a name; empty if the text is not a host name. */
    static Optional<HostName> of(String text) {
        if (!isValid(text)) {
            return Optional.empty();
        }
        HostName host = KNOWN.get(text, HostName::new);
        host.refresh(System.nanoTime());
        return Optional.of(host);
    }

    /** Waits for the first answer, up to two seconds after the name was first seen. */
    void awaitFirstLookup() {
        firstLookup.join();
    }

    boolean has(InetAddress address, long nanos) {
        refresh(nanos);
        return addresses.contains(address);
    }

    private void refresh(long nanos) {
        if (nanos - due >= 0 && resolving.compareAndSet(false, true)) {
            RESOLVER.execute(this::resolve);
        }
    }

    private void resolve() {
        try {
            addresses = List.of(InetAddress.getAllByName(name));
        } catch (UnknownHostException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the NAS name {0} does not resolve: correct DNS, or enter its address",
                    name);
        } finally {
            due = System.nanoTime() + REFRESH_NANOS;
            resolving.set(false);
            firstLookup.complete(null);
        }
    }
}
