package io.understudy.ldap;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPConnectionOptions;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.extensions.StartTLSExtendedRequest;
import com.unboundid.util.ssl.HostNameSSLSocketVerifier;
import io.understudy.ldap.LdapFailure.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/**
 * Runs a query on the first server that answers, over TLS. Each query has a new connection, so none
 * goes stale or stays bound as a user. Referrals are not followed. Blocking, thread-safe.
 */
public final class LdapClient {

    /**
     * Connection settings.
     *
     * @param serverTimeout for everything that one query does on one server, including connecting
     * @param plainOnLoopback whether {@code ldap://} at a loopback address goes without StartTLS
     */
    public record Options(
            Duration connectTimeout,
            Duration serverTimeout,
            HostNameCheck hostNameCheck,
            boolean plainOnLoopback) {
        public Options(
                Duration connectTimeout, Duration serverTimeout, HostNameCheck hostNameCheck) {
            this(connectTimeout, serverTimeout, hostNameCheck, false);
        }
    }

    /** Work on one connection. After an exception it is repeated on the next server. */
    @FunctionalInterface
    public interface Query<T> {
        T run(LdapSession session) throws LDAPException, IOException;
    }

    /**
     * The result of a query.
     *
     * @param value empty if no server answered
     * @param failures of the servers that were tried in vain
     */
    public record Result<T>(Optional<T> value, List<LdapFailure> failures) {}

    private final Options options;

    /** The server after the last one that failed, so that a dead server costs its timeout once. */
    private volatile Optional<LdapServer> preferred = Optional.empty();

    public LdapClient(Options options) {
        this.options = options;
    }

    /**
     * Tries each server at most once.
     *
     * @param tls trusts the servers' CAs
     * @param abandoned checked before each server; true once nobody waits for the result
     */
    public <T> Result<T> query(
            List<LdapServer> servers, SSLContext tls, BooleanSupplier abandoned, Query<T> query) {
        List<LdapFailure> failures = new ArrayList<>();
        int first = Math.max(0, preferred.map(servers::indexOf).orElse(0));
        for (int i = first; i < first + servers.size() && !abandoned.getAsBoolean(); i++) {
            LdapServer server = servers.get(i % servers.size());
            DeadlineSocketFactory sockets =
                    new DeadlineSocketFactory(server, tls.getSocketFactory(), options);
            try (LDAPConnection connection =
                    new LDAPConnection(
                            sockets, connectionOptions(), server.host(), server.port())) {
                ResultCode secured =
                        server.startTls()
                                        && !(options.plainOnLoopback()
                                                && connection
                                                        .getConnectedInetAddress()
                                                        .isLoopbackAddress())
                                ? startTls(connection, sockets)
                                : ResultCode.SUCCESS;
                if (secured.equals(ResultCode.SUCCESS)) {
                    return new Result<>(
                            Optional.of(query.run(new LdapSession(server, connection))), failures);
                }
                failures.add(
                        new LdapFailure(
                                server, Kind.START_TLS_REFUSED, "it refuses StartTLS: " + secured));
            } catch (LDAPException | IOException | RuntimeException e) {
                failures.add(
                        sockets.isExpired()
                                ? new LdapFailure(server, Kind.TIMEOUT, "no answer in time")
                                : new LdapFailure(
                                        server,
                                        Kind.OTHER,
                                        Objects.toString(e.getMessage(), e.toString())));
            }
            preferred = Optional.of(servers.get((i + 1) % servers.size()));
        }
        return new Result<>(Optional.empty(), failures);
    }

    private LDAPConnectionOptions connectionOptions() {
        LDAPConnectionOptions connection = new LDAPConnectionOptions();
        connection.setUseSynchronousMode(true);
        connection.setFollowReferrals(false);
        // Servers treat a bind with an empty password as a successful anonymous one.
        connection.setBindWithDNRequiresPassword(true);
        if (options.hostNameCheck() == HostNameCheck.LENIENT) {
            connection.setSSLSocketVerifier(new HostNameSSLSocketVerifier(true));
        }
        return connection;
    }

    private static ResultCode startTls(LDAPConnection connection, SSLSocketFactory sockets)
            throws LDAPException {
        try {
            return connection
                    .processExtendedOperation(new StartTLSExtendedRequest(sockets))
                    .getResultCode();
        } catch (LDAPException e) {
            if (e.getResultCode().isClientSideResultCode()) {
                throw e;
            }
            return e.getResultCode();
        }
    }
}
