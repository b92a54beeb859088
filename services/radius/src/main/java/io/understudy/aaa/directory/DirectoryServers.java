package io.understudy.aaa.directory;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPConnectionOptions;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPURL;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.extensions.StartTLSExtendedRequest;
import com.unboundid.util.ssl.HostNameSSLSocketVerifier;
import io.understudy.aaa.directory.DirectoryPlace.ReadingAccount;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * Asks the directory's servers, always by TLS and from threads of its own, so that a slow one holds
 * up only those who need it. Each question has a new connection: none goes stale, and none is left
 * bound as a user.
 */
public final class DirectoryServers implements Closeable {

    private static final System.Logger LOG = System.getLogger(DirectoryServers.class.getName());
    private static final Duration PER_SERVER = Duration.ofSeconds(2);

    /** Devices wait for five seconds by TACACS+, and so does FreeRADIUS for a tunnel's password. */
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int THREADS = 16;
    private static final int WAITING = 200;

    private final DirectoryPlace place;
    private final SSLSocketFactory tls;
    private final ThreadPoolExecutor askers =
            new ThreadPoolExecutor(
                    THREADS,
                    THREADS,
                    0,
                    TimeUnit.SECONDS,
                    new ArrayBlockingQueue<>(WAITING),
                    task -> new Thread(task, "radius-directory"));

    /** The server behind the last that failed: a dead one costs its time once. */
    private volatile int first;

    private long told = System.nanoTime() - QUIET_NANOS;

    /**
     * Asks nothing yet: the server starts without its directory.
     *
     * @throws IOException if the authority's certificates cannot be read
     */
    public DirectoryServers(DirectoryPlace place) throws IOException {
        this.place = place;
        try {
            TrustManagerFactory trust =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            Optional<Path> file = place.authorityFile();
            trust.init(file.isPresent() ? authorities(file.get()) : null);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            tls = context.getSocketFactory();
        } catch (GeneralSecurityException | IOException e) {
            throw new IOException("directory.authority-file needs certificates as PEM: " + e, e);
        }
    }

    private static KeyStore authorities(Path file) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream in = Files.newInputStream(file)) {
            for (Certificate one :
                    CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry(Integer.toString(store.size()), one);
            }
        }
        if (store.size() == 0) {
            throw new IOException(file + " has none");
        }
        return store;
    }

    /**
     * Asks about a user, without waiting.
     *
     * @param name in lower case, without a domain
     * @param typed in lower case, with its domain if the user gave one
     * @param password to be checked; empty to ask for account and groups only
     * @return within four seconds; empty if no server has answered
     */
    public CompletableFuture<Optional<DirectoryAnswer>> ask(
            String name, String typed, Optional<byte[]> password, Instant now) {
        CompletableFuture<Optional<DirectoryAnswer>> answer = new CompletableFuture<>();
        try {
            askers.execute(() -> askInTurn(name, typed, password, now, answer));
        } catch (RejectedExecutionException e) {
            tell(WAITING + " questions wait already");
            answer.complete(Optional.empty());
        }
        return answer.completeOnTimeout(
                Optional.empty(), PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void askInTurn(
            String name,
            String typed,
            Optional<byte[]> password,
            Instant now,
            CompletableFuture<Optional<DirectoryAnswer>> answer) {
        StringJoiner troubles = new StringJoiner("; ").setEmptyValue("questions wait too long");
        int servers = place.servers().size();
        int begin = first;
        for (int i = 0; i < servers && !answer.isDone(); i++) {
            LDAPURL server = place.servers().get((begin + i) % servers);
            long began = System.nanoTime();
            try (LDAPConnection connection = connect(server)) {
                prepare(connection, server);
                answer.complete(
                        Optional.of(
                                new DirectoryTalk(connection, place)
                                        .about(name, typed, password, now)));
                if (i > 0) {
                    tell(troubles + "; " + server + " answers");
                }
                return;
            } catch (LDAPException | IOException | RuntimeException e) {
                first = (begin + i + 1) % servers;
                boolean late = System.nanoTime() - began >= PER_SERVER.toNanos();
                troubles.add(server + ": " + (late ? "no answer in time" : e.getMessage()));
            }
        }
        tell(troubles + "; its users get no answer");
        answer.complete(Optional.empty());
    }

    private LDAPConnection connect(LDAPURL server) throws LDAPException {
        LDAPConnectionOptions options = new LDAPConnectionOptions();
        options.setUseSynchronousMode(true);
        options.setFollowReferrals(false);
        options.setBindWithDNRequiresPassword(true);
        options.setSSLSocketVerifier(new HostNameSSLSocketVerifier(true));
        TimedSockets sockets =
                new TimedSockets(
                        PER_SERVER,
                        server.getHost(),
                        beginsInTheOpen(server) ? Optional.empty() : Optional.of(tls));
        return new LDAPConnection(sockets, options, server.getHost(), server.getPort());
    }

    private static boolean beginsInTheOpen(LDAPURL server) {
        return server.getScheme().equals("ldap");
    }

    private void prepare(LDAPConnection connection, LDAPURL server)
            throws LDAPException, IOException {
        if (beginsInTheOpen(server)) {
            var started = connection.processExtendedOperation(new StartTLSExtendedRequest(tls));
            if (!started.getResultCode().equals(ResultCode.SUCCESS)) {
                throw new IOException("it refuses StartTLS: " + started.getResultCode());
            }
        }
        if (place.reader().isPresent()) {
            ReadingAccount reader = place.reader().get();
            try {
                connection.bind(reader.name(), Files.readString(reader.passwordFile()).strip());
            } catch (IOException e) {
                throw new IOException("directory.password-file cannot be read: " + e, e);
            } catch (LDAPException e) {
                throw new IOException("directory.reader is not let in: " + e.getMessage(), e);
            }
        }
    }

    /** Writes a line a minute at most. A server's words may quote the name that somebody typed. */
    private synchronized void tell(String trouble) {
        long now = System.nanoTime();
        if (now - told >= QUIET_NANOS) {
            told = now;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "trouble with the directory: {0}",
                    trouble.replaceAll("\\p{Cntrl}", " "));
        }
    }

    @Override
    public void close() {
        askers.shutdownNow();
    }
}
