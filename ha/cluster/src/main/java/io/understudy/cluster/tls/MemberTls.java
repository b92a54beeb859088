package io.understudy.cluster.tls;

import io.understudy.core.node.NodeName;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * TLS 1.3 between members, both ends with a certificate. A member makes its own at each start and
 * proves it by the certificate's serial number: a keyed hash, with a key that is made from the
 * cluster's secret, of its name and public key. So there is no authority to keep, nothing to renew
 * and no date that could run out at night. Nodes prove in the same way, by the issuer's name, that
 * they are no witness.
 */
public final class MemberTls {

    private static final String VERSION = "TLSv1.3";

    /** RFC 5280 allows a serial number no more. */
    private static final int SERIAL_BYTES = 20;

    private static final Pattern SUBJECT = Pattern.compile("CN=([A-Za-z0-9-]{1,63})");

    private final byte[] key;
    private final Optional<byte[]> ofNodes;
    private final SSLContext context;

    /**
     * Makes this member's certificate.
     *
     * @param key made from the cluster's secret for this purpose, the same on all members
     * @param ofNodes made from what only nodes have; empty if this member is none, or if the nodes
     *     of this cluster have nothing of their own
     * @param self becomes the certificate's name
     */
    public MemberTls(byte[] key, Optional<byte[]> ofNodes, NodeName self) {
        this.key = key.clone();
        this.ofNodes = ofNodes.map(byte[]::clone);
        char[] inMemory = new char[0];
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair keys = generator.generateKeyPair();
            X509Certificate own =
                    CertificateWriter.plain(
                            self,
                            keys,
                            proof(self, keys.getPublic()),
                            this.ofNodes
                                    .map(nodes -> proof(nodes, self, keys.getPublic()))
                                    .orElse(self.value()));
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry("own", keys.getPrivate(), inMemory, new Certificate[] {own});
            KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
            managers.init(store, inMemory);
            context =
                    NativeCrypto.provider().isPresent()
                            ? SSLContext.getInstance(VERSION, NativeCrypto.provider().get())
                            : SSLContext.getInstance(VERSION);
            context.init(
                    managers.getKeyManagers(), new TrustManager[] {new ProvenAfterwards()}, null);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("no TLS 1.3 with P-256 in this JDK", e);
        }
    }

    /**
     * Encrypts a connection that this member has opened. Who answers is to be asked of {@link
     * #peer} before anything is sent.
     *
     * @param plain connected; to be closed by who opened it
     */
    public SSLSocket call(Socket plain) throws IOException {
        return handshake(plain, true);
    }

    /** Encrypts a connection that another has opened; see {@link #call}. */
    public SSLSocket answer(Socket plain) throws IOException {
        return handshake(plain, false);
    }

    private SSLSocket handshake(Socket plain, boolean calls) throws IOException {
        String host = plain.getInetAddress().getHostAddress();
        SSLSocket socket =
                (SSLSocket)
                        context.getSocketFactory()
                                .createSocket(plain, host, plain.getPort(), false);
        socket.setUseClientMode(calls);
        socket.setEnabledProtocols(new String[] {VERSION});
        if (!calls) {
            socket.setNeedClientAuth(true);
        }
        socket.startHandshake();
        return socket;
    }

    /**
     * Returns the member at the other end.
     *
     * @throws StrangerException if its certificate is not proven by this cluster's secret
     */
    public NodeName peer(SSLSocket socket) throws IOException {
        SSLSession session = socket.getSession();
        Certificate[] chain = session.getPeerCertificates();
        if (chain.length == 1 && chain[0] instanceof X509Certificate certificate) {
            Matcher name = SUBJECT.matcher(certificate.getSubjectX500Principal().getName());
            if (name.matches()) {
                NodeName claimed = NodeName.of(name.group(1));
                BigInteger proof = proof(claimed, certificate.getPublicKey());
                if (MessageDigest.isEqual(
                        proof.toByteArray(), certificate.getSerialNumber().toByteArray())) {
                    return claimed;
                }
            }
        }
        throw new StrangerException();
    }

    /**
     * Returns whether the member at the other end, which {@link #peer} has found to be one, is a
     * node. Where nodes have nothing of their own, every member counts as one.
     */
    public boolean isNode(SSLSocket socket) throws IOException {
        if (ofNodes.isEmpty()) {
            return true;
        }
        NodeName name = peer(socket);
        X509Certificate shown = (X509Certificate) socket.getSession().getPeerCertificates()[0];
        String expected = "CN=" + proof(ofNodes.get(), name, shown.getPublicKey());
        return MessageDigest.isEqual(
                expected.getBytes(StandardCharsets.UTF_8),
                shown.getIssuerX500Principal().getName().getBytes(StandardCharsets.UTF_8));
    }

    private static String proof(byte[] key, NodeName name, PublicKey publicKey) {
        return HexFormat.of().formatHex(hash(key, name, publicKey));
    }

    private static byte[] hash(byte[] key, NodeName name, PublicKey publicKey) {
        return NativeCrypto.hmac(
                key,
                (name.value() + "\n").getBytes(StandardCharsets.UTF_8),
                publicKey.getEncoded());
    }

    private BigInteger proof(NodeName name, PublicKey publicKey) {
        byte[] hash = hash(key, name, publicKey);
        byte[] serial = Arrays.copyOf(hash, SERIAL_BYTES);
        // A serial number is positive, and as long as any other.
        serial[0] = (byte) (serial[0] & 0x3f | 0x40);
        return new BigInteger(serial);
    }

    /** Thrown for a certificate that was not made with this cluster's secret. */
    public static final class StrangerException extends IOException {

        private static final long serialVersionUID = 1L;

        StrangerException() {
            super("not made with this cluster's secret");
        }
    }

    /**
     * Lets every certificate through the handshake, which proves that the other end has its key.
     * Whether it is a member's is found out by {@link #peer} right afterwards: then a stranger can
     * be told why it is refused, and a member learns that it has another secret.
     */
    private static final class ProvenAfterwards extends X509ExtendedTrustManager {

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
