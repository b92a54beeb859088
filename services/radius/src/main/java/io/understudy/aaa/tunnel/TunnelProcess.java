package io.understudy.aaa.tunnel;

import io.understudy.aaa.certificate.RepeatedWarnings;
import io.understudy.aaa.certificate.RevocationLists;
import io.understudy.os.files.PrivateFiles;
import io.understudy.os.process.ChildPrefix;
import io.understudy.os.threads.Threads;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * FreeRADIUS as a child on loopback, which knows this server only. It is started again when it
 * ends, and ends with this process.
 */
final class TunnelProcess implements Closeable {

    private static final System.Logger LOG = System.getLogger(TunnelProcess.class.getName());

    /** All that the child needs of this server's environment, in which there may be secrets. */
    private static final Set<String> VARIABLES = Set.of("PATH", "LD_LIBRARY_PATH", "LANG", "TZ");

    private static final String CERTIFICATE = "certificate.pem";
    private static final String KEY = "key.pem";
    private static final long PAUSE_MILLIS = 2_000;
    private static final long LONGEST_PAUSE_MILLIS = 60_000;
    private static final long STEADY_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long SILENCE_LIMIT_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long START_LIMIT_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long LARGEST_LOG = 16L << 20;

    private final Path program;
    private final Path directory;
    private final Path log;
    private final TunnelSettings settings;
    private final String secret;
    private final String tlsVersion;
    private final int innerPort;
    private final Clock clock;
    private final Optional<ChildAccount> account;
    private final Optional<UserPrincipal> user;
    private final Optional<RevocationLists> crls;
    private final RepeatedWarnings crlWarnings = new RepeatedWarnings(LOG);
    private final RepeatedWarnings fileWarnings = new RepeatedWarnings(LOG);

    /** Has a permit if the child's files have changed since its last start. */
    private final Semaphore renewed = new Semaphore(0);

    private final Thread keeper = Threads.create("tunnels-process", this::keep);
    private volatile boolean closed;
    private volatile Process process;
    private volatile long startedAt;
    private volatile int port;
    private volatile boolean usesPreviousCertificate;

    /** The contents of the configured files when they were last read. */
    private Optional<ServerKeyPair> seenPair = Optional.empty();

    private Optional<String> seenAuthorities = Optional.empty();

    /** The CAs that FreeRADIUS has, or gets at its next start. */
    private String authorities = "";

    private boolean usersOutdated;

    /**
     * @param directory for its files; a certificate from an earlier run serves until the configured
     *     one is usable
     * @param secret shared with it
     * @param innerPort where this server answers what comes out of the tunnels
     */
    TunnelProcess(
            Path directory, TunnelSettings settings, String secret, int innerPort, Clock clock)
            throws IOException {
        this.program = TunnelSettings.program().orElseThrow();
        this.directory = directory;
        this.log = directory.resolveSibling("tunnels.log");
        this.settings = settings;
        this.secret = secret;
        this.tlsVersion =
                settings.options()
                        .tlsVersionFor(
                                ChildAccount.output(List.of(program.toString(), "-v")).orElse(""));
        this.innerPort = innerPort;
        this.clock = clock;
        this.account = ChildAccount.ofHost();
        this.user = owner();
        this.crls =
                settings.users()
                        .map(
                                file ->
                                        new RevocationLists(
                                                "EAP-TLS",
                                                "radius.user-crl-files",
                                                file,
                                                settings.crls()));
        Files.createDirectories(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        give(directory);
        updateFiles();
        keeper.start();
    }

    private Optional<UserPrincipal> owner() throws IOException {
        if (account.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                directory
                        .getFileSystem()
                        .getUserPrincipalLookupService()
                        .lookupPrincipalByName(account.get().name()));
    }

    /** Returns the port at which it listens on loopback; 0 as long as it does not run. */
    int port() {
        return port;
    }

    boolean usesPreviousCertificate() {
        return usesPreviousCertificate;
    }

    /** Takes over certificates that have changed: FreeRADIUS reads them at its start only. */
    synchronized void look() throws IOException {
        if (Files.exists(log) && Files.size(log) > LARGEST_LOG) {
            // Strangers make it write a line with each tunnel that they do not open.
            Files.write(log, new byte[0]);
        }
        if (!closed) {
            updateFiles();
        }
    }

    /** The key pair and the CRLs are independent: a half-done renewal delays no revocation. */
    private void updateFiles() throws IOException {
        updateKeyPair();
        if (crls.isPresent()) {
            updateAuthorities(settings.users().orElseThrow(), crls.get());
        }
        List<String> warnings = new ArrayList<>();
        if (usesPreviousCertificate) {
            warnings.add(unusablePair() + ". Until then the previous pair stays in use");
        }
        if (!seenAuthorities.orElse("").equals(authorities)) {
            warnings.add(
                    settings.users().orElseThrow()
                            + " has no certificate in PEM: replace it. Until then its previous content applies");
        }
        fileWarnings.update(warnings, clock.instant());
    }

    private String unusablePair() {
        return "the certificate %s and the key %s are not a matching, unencrypted pair in PEM: replace the file that is outdated"
                .formatted(settings.certificate(), settings.key());
    }

    private void updateKeyPair() throws IOException {
        ServerKeyPair pair = ServerKeyPair.read(settings.certificate(), settings.key());
        if (seenPair.equals(Optional.of(pair))) {
            return;
        }
        ServerKeyPair installed =
                ServerKeyPair.read(directory.resolve(CERTIFICATE), directory.resolve(KEY));
        boolean usable = pair.isUsable();
        usesPreviousCertificate = !usable && installed.isUsable();
        if (!usesPreviousCertificate && (seenPair.isEmpty() || !pair.equals(installed))) {
            create(CERTIFICATE, pair.certificate());
            create(KEY, pair.key());
            restartChild();
            (usable ? settings.usageWarning() : Optional.of(unusablePair()))
                    .ifPresent(line -> LOG.log(System.Logger.Level.WARNING, "{0}", line));
        }
        seenPair = Optional.of(pair);
    }

    private void updateAuthorities(Path file, RevocationLists lists) throws IOException {
        String found = ServerKeyPair.content(file);
        if (!seenAuthorities.equals(Optional.of(found))) {
            if (ServerKeyPair.hasCertificates(found)
                    || !ServerKeyPair.hasCertificates(authorities)) {
                usersOutdated |= seenAuthorities.isEmpty() || !found.equals(authorities);
                authorities = found;
            }
            seenAuthorities = Optional.of(found);
        }
        usersOutdated |= lists.reload();
        crlWarnings.update(lists.warnings(clock.instant()), clock.instant());
        if (usersOutdated) {
            create("users.pem", authorities + lists.pem());
            usersOutdated = false;
            restartChild();
        }
    }

    /** Ends the child, or the pause before its next start. */
    private void restartChild() {
        renewed.release();
        Process last = process;
        if (last != null) {
            last.destroy();
        }
    }

    /**
     * Kills a FreeRADIUS that has stopped answering, so that it is started again.
     *
     * @param lastAnswer on the monotonic clock
     */
    void killIfHung(long lastAnswer) {
        Process last = process;
        long now = System.nanoTime();
        boolean hung =
                lastAnswer - startedAt > 0
                        ? now - lastAnswer > SILENCE_LIMIT_NANOS
                        : now - startedAt > START_LIMIT_NANOS;
        if (hung && last != null && last.isAlive()) {
            LOG.log(System.Logger.Level.ERROR, "FreeRADIUS does not answer; it is killed");
            last.destroyForcibly();
        }
    }

    /** The directory is in that user's hands: a link there must not give away another file. */
    private void give(Path file) throws IOException {
        if (user.isPresent()) {
            FileOwnerAttributeView owner =
                    Files.getFileAttributeView(
                            file, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS);
            owner.setOwner(user.get());
        }
    }

    private void write(int newPort) throws IOException {
        String text;
        try (InputStream file = TunnelProcess.class.getResourceAsStream("radiusd.conf")) {
            text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
        text =
                text.replace("@PORT@", Integer.toString(newPort))
                        .replace("@INNER@", Integer.toString(innerPort))
                        .replace("@SECRET@", secret)
                        .replace("@TLS_VERSION@", tlsVersion)
                        .replace("#tls ", settings.users().isPresent() ? "" : "#")
                        .replace("@CHECK_CRL@", settings.crls().isEmpty() ? "no" : "yes")
                        .replace(
                                "@CHECK_ALL_CRL@",
                                crls.filter(RevocationLists::canCheckWholeChain).isPresent()
                                        ? "yes"
                                        : "no");
        create("radiusd.conf", text);
        // FreeRADIUS reports those extensions of a certificate that it has an attribute for.
        create(
                "dictionary",
                "ATTRIBUTE TLS-Client-Cert-X509v3-CRL-Distribution-Points 3000 string\n");
    }

    private void create(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.deleteIfExists(file);
        Files.createFile(file, PrivateFiles.NEW_FILE);
        Files.write(
                file,
                ServerKeyPair.bytes(text),
                StandardOpenOption.WRITE,
                LinkOption.NOFOLLOW_LINKS);
        give(file);
    }

    /** With paths from its own directory it needs no right to those above. */
    private List<String> command() throws IOException {
        List<String> command =
                ChildPrefix.ofHost().words("FreeRADIUS", account.map(ChildAccount::account));
        command.addAll(List.of(program.toString(), "-f", "-l", "stdout", "-d", "."));
        return command;
    }

    /** The child is tied to this thread, which therefore lasts as long as the process. */
    private void keep() {
        long pause = PAUSE_MILLIS;
        try {
            while (!closed) {
                long began = System.nanoTime();
                String end = run();
                port = 0;
                if (renewed.tryAcquire()) {
                    LOG.log(System.Logger.Level.INFO, "FreeRADIUS begins with other certificates");
                } else if (!closed) {
                    if (System.nanoTime() - began > STEADY_NANOS) {
                        pause = PAUSE_MILLIS;
                    }
                    LOG.log(
                            System.Logger.Level.ERROR,
                            "FreeRADIUS {0}; PEAP, TTLS and TLS wait for its next start: see {1}",
                            end,
                            log);
                    pause =
                            renewed.tryAcquire(pause, TimeUnit.MILLISECONDS)
                                    ? PAUSE_MILLIS
                                    : Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs the child until it ends, and returns how it did. */
    private String run() throws InterruptedException {
        try {
            int free;
            try (DatagramSocket any = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
                free = any.getLocalPort();
            }
            startedAt = System.nanoTime();
            start(free);
            port = free;
            return "has ended with " + process.waitFor();
        } catch (IOException e) {
            return "cannot be started: " + e;
        }
    }

    /** Synchronized, so that {@link #look} cannot miss a child that is reading outdated files. */
    private synchronized void start(int newPort) throws IOException {
        renewed.drainPermits();
        write(newPort);
        ProcessBuilder child =
                new ProcessBuilder(command())
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(PrivateFiles.file(log).toFile()));
        child.environment().keySet().retainAll(VARIABLES);
        process = child.start();
    }

    @Override
    public void close() {
        closed = true;
        Process last = process;
        if (last != null) {
            last.destroy();
        }
        try {
            keeper.join(TimeUnit.SECONDS.toMillis(3));
            if (last != null && last.isAlive()) {
                last.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        keeper.interrupt();
    }
}
