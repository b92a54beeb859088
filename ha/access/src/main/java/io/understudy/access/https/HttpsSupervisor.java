package io.understudy.access.https;

import io.understudy.access.api.Certificates;
import io.understudy.access.https.SharedAuthority.Kept;
import io.understudy.cluster.tls.ShownChain;
import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import io.understudy.core.https.CertificateNames;
import io.understudy.core.https.ConsoleNames;
import io.understudy.core.https.Validity;
import io.understudy.core.node.NodeName;
import io.understudy.host.thread.CommonBeat;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.task.ClusterJobs;
import io.understudy.node.task.JobHandle;
import io.understudy.os.threads.Threads;
import io.understudy.pki.PrivateKeys;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Keeps HTTPS running with a valid certificate: creates the cluster's CA, issues this node's
 * certificate, and renews it when names change or it nears expiry. Runs on its own thread; a
 * failure is reported once and retried.
 */
public final class HttpsSupervisor implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(HttpsSupervisor.class.getName());
    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);
    private static final Duration ALARM_INTERVAL = Duration.ofSeconds(5);
    private static final Duration NAME_LIMIT = Duration.ofSeconds(2);
    private static final Duration PROPOSAL_LIMIT = Duration.ofSeconds(5);
    private static final Duration HANDSHAKE_LIMIT = Duration.ofSeconds(5);
    private static final Duration OPEN_LIMIT = Duration.ofSeconds(10);
    private static final long OPEN_PAUSE_MILLIS = 50;
    private static final long RETRY_SECONDS = 2;

    /** Failed proposals after which a node assumes that it has no peers yet. */
    private static final int ALONE_AFTER = 2;

    /** Delays a reload until the request for the change has its response. */
    private static final long ANSWERED_SECONDS = 1;

    /** Days before a custom certificate expires at which to warn, in ascending order. */
    private static final List<Integer> WARN_DAYS = List.of(3, 14, 30);

    private final NodeAccess node;
    private final HttpsListener listener;
    private final ClusterJobs lock;
    private final SharedAuthority shared;
    private final HttpsFiles files;
    private final ScheduledExecutorService thread = Threads.scheduler("understudy-https");
    private final HttpsCertificateService service;
    private final CountDownLatch ended = new CountDownLatch(1);
    private List<String> names;
    private Optional<X509Certificate> shown = Optional.empty();
    private volatile String lastError = "";
    private boolean opened;
    private boolean waiting;
    private int alone;
    private volatile String refused = "";
    private int warned;
    private volatile Instant expiring;

    /**
     * @param listener of this node's app server, closed
     */
    public HttpsSupervisor(NodeAccess node, HttpsListener listener, ClusterJobs lock) {
        this.node = node;
        this.listener = listener;
        this.lock = lock;
        this.shared =
                new SharedAuthority(
                        node.consoleAuthority(), node.derive("console authority"), PROPOSAL_LIMIT);
        this.files = new HttpsFiles(node.data());
        this.service =
                new HttpsCertificateService(
                        node,
                        files,
                        () -> wanted(shared.kept()),
                        () -> refused.isEmpty() ? lastError : refused,
                        this::checkLater);
    }

    /** Starts supervising, without blocking. */
    public void start() {
        node.whenConfigured(this::checkNow);
        node.consoleAuthority().listen(document -> checkNow());
        checkNow();
        CommonBeat.every(thread, CHECK_INTERVAL, this::check);
        node.checks().register("https", ALARM_INTERVAL, this::faults);
    }

    private List<Fault> faults() {
        String name = node.node().name().value();
        String error = lastError;
        String refusal = refused;
        Instant end = expiring;
        List<Fault> faults = new ArrayList<>();
        if (!error.isEmpty()) {
            faults.add(
                    Fault.of(
                            "HTTPS_FAILED",
                            Severity.WARNING,
                            name,
                            node.node().httpsPort(),
                            Phrase.plain(error).asClause()));
        }
        if (!refusal.isEmpty()) {
            faults.add(
                    Fault.of(
                            "HTTPS_OWN_REFUSED",
                            Severity.WARNING,
                            name,
                            Phrase.plain(refusal).asClause()));
        } else if (end != null) {
            faults.add(Fault.of("HTTPS_OWN_ENDS", Severity.WARNING, name, end));
        }
        return faults.stream().map(fault -> fault.onNode(name)).toList();
    }

    /** Returns the certificate of the cluster's authority; empty: there is none yet. */
    public static Optional<X509Certificate> authority(NodeAccess node) {
        return node.consoleAuthority()
                .current()
                .map(SharedAuthority::certificate)
                .or(() -> new HttpsFiles(node.data()).authority());
    }

    /** Returns the service that manages the nodes' certificates. */
    public Certificates certificates() {
        return service;
    }

    /**
     * Returns the cluster's nodes: those of its groups, and all that ever had HTTPS. A removed one
     * gets no private key.
     */
    static Set<NodeName> nodes(NodeAccess node) {
        Set<NodeName> nodes = new TreeSet<>(Set.of(node.node().name()));
        node.groups().forEach(group -> nodes.addAll(group.nodes()));
        node.consoleAuthority()
                .current()
                .ifPresent(document -> nodes.addAll(SharedAuthority.nodes(document)));
        nodes.removeIf(node::isRemoved);
        return nodes;
    }

    private ConsoleNames wanted(Optional<Kept> kept) {
        return ConsoleNames.of(
                node.node(), node.groups(), kept.map(Kept::names).orElseGet(Map::of));
    }

    private void checkLater() {
        thread.schedule(this::check, ANSWERED_SECONDS, TimeUnit.SECONDS);
    }

    private void checkNow() {
        try {
            thread.execute(this::check);
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "asked to look while this node ends", e);
        }
    }

    private void check() {
        try {
            Instant now = node.wall().instant();
            if (now.isBefore(Validity.CLOCKS_BEGIN)) {
                throw new IOException("this host's clock shows " + now + ": set it");
            }
            if (names == null) {
                names = LocalHostNames.find(node.node().address(), NAME_LIMIT);
            }
            Optional<Kept> kept = agreed(now);
            if (kept.isEmpty()) {
                retrySoon();
            } else {
                files.authority(kept.get().authority());
                X509Certificate own = own(now);
                show(own == null ? certificate(kept.get(), now) : own);
                lastError = "";
            }
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            failed(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Retries soon: creating the CA needs a quorum. */
    private void retrySoon() {
        if (!waiting) {
            waiting = true;
            thread.schedule(
                    () -> {
                        waiting = false;
                        check();
                    },
                    RETRY_SECONDS,
                    TimeUnit.SECONDS);
        }
    }

    /** Returns the replicated CA with this node's host names; empty while waiting for a quorum. */
    private Optional<Kept> agreed(Instant now)
            throws GeneralSecurityException, IOException, InterruptedException {
        Optional<Kept> kept = shared.kept();
        NodeName self = node.node().name();
        if (kept.isEmpty()) {
            kept = first(now);
        }
        if (kept.isPresent()) {
            Kept present = reencrypted(kept.get());
            if (!present.names().getOrDefault(self, List.of()).containsAll(names)) {
                present = present.with(self, names);
            }
            present = limited(present);
            if (!present.equals(kept.get())) {
                // Without a quorum, the node uses the current version.
                kept = shared.propose(kept, present).or(shared::kept);
            }
        }
        return kept;
    }

    /**
     * Creates the cluster's CA. A node without peers uses it locally, and proposes it again until
     * there is a quorum.
     */
    private Optional<Kept> first(Instant now)
            throws GeneralSecurityException, IOException, InterruptedException {
        Optional<ConsoleAuthority> own = files.ownAuthority();
        if (own.isEmpty() && service.isAuthorityElsewhere()) {
            // Clients may trust that CA already, and its node will propose it.
            return Optional.empty();
        }
        ConsoleAuthority made =
                own.isPresent()
                        ? own.get()
                        : ConsoleAuthority.create(node.node().clusterName(), now);
        Kept proposed = limited(shared.keep(made, Map.of(node.node().name().value(), names)));
        Optional<Kept> chosen = shared.propose(Optional.empty(), proposed);
        if (chosen.isEmpty() && ++alone >= ALONE_AFTER) {
            retrySoon();
            return Optional.of(proposed);
        }
        return chosen;
    }

    /** A client that installs the CA must trust it for the cluster's names alone. */
    private Kept limited(Kept kept) throws GeneralSecurityException {
        ConsoleNames wanted = wanted(Optional.of(kept));
        ConsoleAuthority limited = shared.open(kept).limitedTo(wanted);
        return limited.certificate().equals(kept.authority())
                ? kept
                : shared.keep(limited, kept.hosts());
    }

    /** Re-encrypts the CA key from the local copy after the cluster secret has changed. */
    private Kept reencrypted(Kept kept) throws GeneralSecurityException, IOException {
        try {
            files.authorityKey(shared.open(kept).key());
            return kept;
        } catch (GeneralSecurityException e) {
            Optional<byte[]> own = files.authorityKey();
            if (own.isEmpty()) {
                throw new IOException(
                        "the key of the console CA was encrypted with an earlier cluster"
                                + " secret that this node never had: start the other node once",
                        e);
            }
            return shared.keep(ConsoleAuthority.of(kept.authority(), own.get()), kept.hosts());
        }
    }

    /** Returns this node's certificate, renewing it if necessary. */
    private X509Certificate certificate(Kept kept, Instant now)
            throws GeneralSecurityException, IOException {
        ConsoleNames wanted = wanted(Optional.of(kept));
        List<X509Certificate> chain = files.chain();
        X509Certificate authority = kept.authority();
        if (chain.size() == 2
                && chain.get(1).equals(authority)
                && CertificateNames.of(chain.get(0)).cover(wanted)
                && !CertificateNames.validity(chain.get(0)).worn(now)) {
            return chain.get(0);
        }
        JobHandle permit = lock.takeTurn("certificate-renewal");
        try (permit) {
            KeyPair keys = PrivateKeys.generate();
            X509Certificate made =
                    shared.open(kept).sign(node.node().name(), wanted, keys.getPublic(), now);
            files.keep(keys.getPrivate(), List.of(made, authority));
            reportNew(made);
            return made;
        }
    }

    /** Returns the custom certificate; null if there is no usable one. */
    private X509Certificate own(Instant now) throws IOException {
        Optional<CustomCertificate> own;
        try {
            own = CustomCertificate.read(files.own(), now);
        } catch (IOException e) {
            if (!e.getMessage().equals(refused)) {
                refused = e.getMessage();
                tell("WARNING", "HTTPS_OWN_REFUSED", Map.of("why", refused));
            }
            return null;
        }
        refused = "";
        if (own.isEmpty()) {
            expiring = null;
            return null;
        }
        X509Certificate certificate = own.get().chain().get(0);
        if (!files.chain().equals(own.get().chain())) {
            files.keep(own.get().key(), own.get().chain());
            reportNew(certificate);
        }
        long days = Duration.between(now, own.get().end()).toDays();
        int due = WARN_DAYS.stream().filter(warn -> days < warn).findFirst().orElse(0);
        expiring = due > 0 ? own.get().end() : null;
        if (due != warned) {
            warned = due;
            if (due > 0) {
                tell(
                        "WARNING",
                        "HTTPS_OWN_ENDS",
                        Map.of("days", Long.toString(days), "until", own.get().end().toString()));
            }
        }
        return certificate;
    }

    private void reportNew(X509Certificate certificate) {
        tell(
                "INFO",
                "HTTPS_CERTIFICATE",
                Map.of(
                        "names",
                        CertificateNames.of(certificate).toString(),
                        "until",
                        certificate.getNotAfter().toInstant().toString()));
    }

    private void show(X509Certificate certificate) throws IOException, InterruptedException {
        if (shown.equals(Optional.of(certificate))) {
            return;
        }
        int port = node.node().httpsPort();
        InetSocketAddress here = new InetSocketAddress(node.node().address(), port);
        if (!opened) {
            tryPort(port);
        }
        // After a timeout, the port belongs to this node's listener, which may answer by now.
        if (!opened || !shows(here, certificate)) {
            opened = true;
            listener.reopen();
        }
        long deadline = node.nanos().getAsLong() + OPEN_LIMIT.toNanos();
        while (!shows(here, certificate)) {
            if (node.nanos().getAsLong() > deadline) {
                throw new IOException("the port does not present this node's certificate");
            }
            if (ended.await(OPEN_PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
                return;
            }
        }
        shown = Optional.of(certificate);
        LOG.log(System.Logger.Level.INFO, "HTTPS answers on port {0}", Integer.toString(port));
    }

    /** Fails if the port is in use, which the app server would only log. */
    private static void tryPort(int port) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            // As the app server does: connections of an earlier run may linger.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(port), 1);
        }
    }

    private static boolean shows(InetSocketAddress here, X509Certificate certificate) {
        try {
            return ShownChain.at(here, HANDSHAKE_LIMIT).indexOf(certificate) == 0;
        } catch (IOException e) {
            LOG.log(System.Logger.Level.TRACE, "not open yet", e);
            return false;
        }
    }

    private void failed(Exception e) {
        String why = e.getMessage() == null ? e.toString() : e.getMessage();
        if (!why.equals(lastError)) {
            lastError = why;
            LOG.log(System.Logger.Level.DEBUG, "HTTPS", e);
            String port = Integer.toString(node.node().httpsPort());
            tell("WARNING", "HTTPS_FAILED", Map.of("port", port, "why", why));
        }
    }

    private void tell(String severity, String code, Map<String, String> details) {
        Map<String, String> all = new java.util.HashMap<>(details);
        all.put("node", node.node().name().value());
        node.tell(Optional.empty(), severity, code, all);
    }

    /** Ends the thread; the listener stays as it is. */
    @Override
    public void close() {
        ended.countDown();
        thread.shutdownNow();
    }
}
