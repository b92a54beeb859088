package io.understudy.aaa.directory;

import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import io.understudy.ldap.HostNameCheck;
import io.understudy.ldap.LdapClient;
import io.understudy.ldap.LdapSession;
import io.understudy.os.threads.Threads;
import io.understudy.pki.X509Certificates;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/** Queries the LDAP servers on separate threads, so that a slow one delays only its own users. */
public final class DirectoryServers implements Closeable {

    private static final System.Logger LOG = System.getLogger(DirectoryServers.class.getName());
    private static final Duration SERVER_TIMEOUT = Duration.ofSeconds(2);

    /** TACACS+ devices wait five seconds, and so does FreeRADIUS for a tunnelled password. */
    private static final Duration TOTAL_TIMEOUT = Duration.ofSeconds(4);

    private static final long WARNING_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int THREADS = 16;
    private static final int MAX_QUEUED = 200;

    private final DirectoryPlace place;
    private final SSLContext tls;
    private final LdapClient client =
            new LdapClient(
                    new LdapClient.Options(SERVER_TIMEOUT, SERVER_TIMEOUT, HostNameCheck.LENIENT));
    private final ThreadPoolExecutor executor =
            Threads.pool("radius-directory", THREADS, MAX_QUEUED);

    private long lastWarningNanos = System.nanoTime() - WARNING_INTERVAL_NANOS;

    /**
     * Does not connect: the RADIUS server starts even if the directory is down.
     *
     * @throws IOException if the CA certificates cannot be read
     */
    public DirectoryServers(DirectoryPlace place) throws IOException {
        this.place = place;
        Optional<Path> file = place.authorityFile();
        try {
            tls =
                    X509Certificates.trusting(
                            file.isPresent()
                                    ? Optional.of(Files.readAllBytes(file.get()))
                                    : Optional.empty());
        } catch (GeneralSecurityException | IOException e) {
            throw new IOException("directory.authority-file needs certificates as PEM: " + e, e);
        }
    }

    /**
     * Looks up a user without blocking.
     *
     * @param name in lower case, without a domain
     * @param typed in lower case, with its domain if the user gave one
     * @return completes within four seconds; empty if no server has answered
     */
    public CompletableFuture<Optional<DirectoryAnswer>> ask(
            String name, String typed, Credential credential, Instant now) {
        CompletableFuture<Optional<DirectoryAnswer>> answer = new CompletableFuture<>();
        LdapClient.Query<DirectoryAnswer> query =
                session -> {
                    bindReader(session);
                    return new DirectoryUserQuery(session, place).run(name, typed, credential, now);
                };
        try {
            executor.execute(() -> run(query, credential, answer));
        } catch (RejectedExecutionException e) {
            warn(MAX_QUEUED + " queries are already queued");
            answer.complete(Optional.empty());
        }
        return answer.completeOnTimeout(
                Optional.empty(), TOTAL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void run(
            LdapClient.Query<DirectoryAnswer> query,
            Credential credential,
            CompletableFuture<Optional<DirectoryAnswer>> answer) {
        LdapClient.Result<DirectoryAnswer> result =
                client.query(place.servers(), tls, answer::isDone, query);
        StringJoiner failures =
                new StringJoiner("; ").setEmptyValue("queries time out in the queue");
        result.failures()
                .forEach(
                        failure -> failures.add(failure.server().url() + ": " + failure.message()));
        if (result.value().isEmpty()) {
            warn(failures + "; its users get no answer");
        } else if (!result.failures().isEmpty()) {
            warn(failures + "; the next server answers");
        }
        if (!answer.isDone()) {
            answer.complete(result.value().flatMap(found -> verifyMsChap(found, credential)));
        }
    }

    /** Returns whether MS-CHAPv2 responses can be verified. */
    public boolean checksMsChap() {
        return !place.ntlmAuth().isEmpty();
    }

    private Optional<DirectoryAnswer> verifyMsChap(DirectoryAnswer found, Credential credential) {
        if (found.obstacle().isPresent() || !(credential instanceof Credential.MsChap msChap)) {
            return Optional.of(found);
        }
        try {
            return Optional.of(NtlmAuth.verify(place.ntlmAuth(), found, msChap));
        } catch (IOException e) {
            warn(
                    "directory.ntlm-auth failed: "
                            + e.getMessage()
                            + "; MS-CHAPv2 logins get no answer. Check winbind with 'wbinfo -t'");
            return Optional.empty();
        }
    }

    private void bindReader(LdapSession session) throws IOException {
        if (place.reader().isEmpty()) {
            return;
        }
        DirectoryPlace.ReadingAccount reader = place.reader().get();
        try {
            session.bind(
                    new SimpleBindRequest(
                            reader.name(), Files.readString(reader.passwordFile()).strip()));
        } catch (IOException e) {
            throw new IOException("directory.password-file cannot be read: " + e, e);
        } catch (LDAPException e) {
            throw new IOException("the bind as directory.reader failed: " + e.getMessage(), e);
        }
    }

    /** Logs at most one line a minute. A server's message may quote the name that a user typed. */
    private synchronized void warn(String message) {
        long now = System.nanoTime();
        if (now - lastWarningNanos >= WARNING_INTERVAL_NANOS) {
            lastWarningNanos = now;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "trouble with the directory: {0}",
                    message.replaceAll("\\p{Cntrl}", " "));
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
