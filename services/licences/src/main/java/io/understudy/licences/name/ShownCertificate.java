package io.understudy.licences.name;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/** The certificate that this node shows to products; a new one counts from the next handshake. */
public final class ShownCertificate extends X509ExtendedKeyManager {

    private static final Duration WORN = Duration.ofDays(240);

    private final ServerKeys keys;
    private final ServerName name;
    private final Clock clock;

    /** The former one stays, as a handshake asks for key and certificate one after the other. */
    private volatile List<Shown> shown = List.of();

    record Shown(
            List<ProductName> names,
            PrivateKey key,
            X509Certificate certificate,
            String authority,
            Instant made) {

        String alias() {
            return certificate.getSerialNumber().toString();
        }
    }

    public ShownCertificate(ServerKeys keys, ServerName name, Clock clock) {
        this.keys = keys;
        this.name = name;
        this.clock = clock;
    }

    /** Makes a new one if the names are others, it is worn, or the clock was set back. */
    public synchronized void keep(Connection connection)
            throws SQLException, GeneralSecurityException {
        List<ProductName> names = name.all(connection);
        String authority = keys.authority(connection);
        Instant now = clock.instant();
        boolean fits =
                shown.stream()
                        .limit(1)
                        .anyMatch(
                                one ->
                                        one.names().equals(names)
                                                && one.authority().equals(authority)
                                                && !now.isBefore(one.made())
                                                && now.isBefore(one.made().plus(WORN)));
        if (!fits) {
            shown =
                    Stream.concat(Stream.of(keys.issue(connection, names)), shown.stream())
                            .limit(2)
                            .toList();
        }
    }

    /** Returns TLS that shows whichever certificate is kept at the time. */
    public SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {this}, null, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("each Java has TLS", e);
        }
    }

    private Optional<Shown> under(String alias) {
        return shown.stream().filter(one -> one.alias().equals(alias)).findFirst();
    }

    @Override
    public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
        return chooseServerAlias(type, issuers, null);
    }

    @Override
    public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
        return shown.stream()
                .findFirst()
                .filter(one -> type.equals("EC"))
                .map(Shown::alias)
                .orElse(null);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return under(alias).map(one -> new X509Certificate[] {one.certificate()}).orElse(null);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return under(alias).map(Shown::key).orElse(null);
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
        return shown.stream().map(Shown::alias).toArray(String[]::new);
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
        return new String[0];
    }

    @Override
    public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
        return null;
    }
}
