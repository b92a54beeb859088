package io.understudy.aaa.certificate;

import io.understudy.os.threads.Threads;
import io.understudy.part.health.ServiceFault;
import io.understudy.part.settings.Setting;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CRLException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Checks certificates against the CRL at their distribution point (RFC 5280, section 4.2.1.13). One
 * that cannot be checked is admitted, and reported as a fault. Thread-safe.
 */
public final class PublishedCrls {

    private static final Duration REFRESH = Duration.ofMinutes(5);
    private static final Duration RETRY = Duration.ofSeconds(30);
    private static final Duration REPORTED_FOR = Duration.ofDays(7);
    private static final int TIMEOUT_MILLIS = 2000;
    private static final Duration DOWNLOAD_LIMIT = Duration.ofMinutes(1);
    private static final int MAX_BYTES = 32 << 20;
    private static final int MAX_POINTS = 256;

    private final String protocol;
    private final Setting filesKey;
    private final Path authorityFile;
    private final Clock clock;
    private final Map<String, Point> points = new ConcurrentHashMap<>();

    /**
     * @param protocol names what is protected, in the alarm
     * @param filesKey the setting that lists CRL files instead
     */
    public PublishedCrls(String protocol, Setting filesKey, Path authorityFile, Clock clock) {
        this.protocol = protocol;
        this.filesKey = filesKey;
        this.authorityFile = authorityFile;
        this.clock = clock;
    }

    /**
     * Tells whether a certificate is revoked. Waits two seconds at most for a CRL that is due.
     *
     * @param url the HTTP distribution point in a verified certificate; empty if it has none
     */
    public CompletableFuture<Boolean> isRevoked(BigInteger serial, String url) {
        Point point =
                points.computeIfAbsent(
                        points.size() < MAX_POINTS || points.containsKey(url) ? url : "",
                        Point::new);
        return point.refresh()
                .thenApply(
                        done ->
                                point.crl
                                        .map(crl -> crl.getRevokedCertificate(serial))
                                        .isPresent());
    }

    /** Returns a fault while certificates are admitted without a current CRL. */
    public Optional<ServiceFault> fault() {
        Instant since = clock.instant().minus(REPORTED_FOR);
        return points.values().stream()
                .filter(point -> point.used.isAfter(since) && point.isUnchecked())
                .findFirst()
                .map(
                        point ->
                                new ServiceFault(
                                        ServiceFault.Kind.REVOCATION,
                                        protocol,
                                        "",
                                        Map.of(
                                                "url",
                                                point.url,
                                                "error",
                                                point.error,
                                                "setting",
                                                filesKey.key())));
    }

    /** A distribution point, with its last good CRL. */
    private final class Point {

        private final String url;
        private volatile Optional<X509CRL> crl = Optional.empty();
        private volatile String error = "";
        private volatile Instant used = clock.instant();
        private Instant tried = Instant.MIN;
        private CompletableFuture<Void> download = CompletableFuture.completedFuture(null);

        Point(String url) {
            this.url = url;
        }

        boolean isUnchecked() {
            return url.isEmpty() || (!error.isEmpty() && crl.filter(this::isCurrent).isEmpty());
        }

        private boolean isCurrent(X509CRL list) {
            return list.getNextUpdate() == null
                    || list.getNextUpdate().toInstant().isAfter(clock.instant());
        }

        synchronized CompletableFuture<Void> refresh() {
            used = clock.instant();
            boolean due =
                    used.isBefore(tried)
                            || used.isAfter(tried.plus(error.isEmpty() ? REFRESH : RETRY));
            if (due && !url.isEmpty() && download.isDone()) {
                tried = used;
                download =
                        CompletableFuture.runAsync(
                                this::fetch, work -> Threads.start("radius-crl", work));
            }
            // A point that failed last time does not hold up logins again.
            return error.isEmpty()
                    ? download.copy().completeOnTimeout(null, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                    : CompletableFuture.completedFuture(null);
        }

        private void fetch() {
            try {
                X509CRL found =
                        (X509CRL)
                                CertificateFactory.getInstance("X.509")
                                        .generateCRL(new ByteArrayInputStream(read()));
                if (CertificateFiles.certificates(Files.readAllBytes(authorityFile)).stream()
                        .noneMatch(ca -> RevocationLists.isSigner(ca, found))) {
                    throw new CRLException("no CA in " + authorityFile + " has signed it");
                }
                if (crl.isEmpty() || succeeds(found, crl.get())) {
                    crl = Optional.of(found);
                }
                error = isCurrent(crl.get()) ? "" : "it has expired";
            } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
                error = ServiceFault.excerpt(e.toString());
            }
        }

        /** HTTP proves nothing, so an old list or that of another CA must not replace this one. */
        private boolean succeeds(X509CRL next, X509CRL last) {
            return next.getIssuerX500Principal().equals(last.getIssuerX500Principal())
                    && !next.getThisUpdate().before(last.getThisUpdate());
        }

        private byte[] read() throws IOException {
            URLConnection connection = URI.create(url).toURL().openConnection();
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(5 * TIMEOUT_MILLIS);
            long deadline = System.nanoTime() + DOWNLOAD_LIMIT.toNanos();
            ByteArrayOutputStream content = new ByteArrayOutputStream();
            try (InputStream in = connection.getInputStream()) {
                byte[] buffer = new byte[1 << 16];
                for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                    content.write(buffer, 0, count);
                    if (content.size() > MAX_BYTES || System.nanoTime() - deadline > 0) {
                        throw new IOException("it is larger than 32 MiB, or takes over a minute");
                    }
                }
            }
            return content.toByteArray();
        }
    }
}
