package io.understudy.storage.postgresql;

import io.understudy.cluster.tls.CertificateWriter;
import io.understudy.core.node.NodeName;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Somebody between two nodes who is taken for the primary's address, ends its encryption with a
 * certificate of his own and passes everything on by an encryption of his own.
 */
final class Interceptor implements AutoCloseable {

    /** PostgreSQL's request to encrypt: its length and its code. */
    private static final int[] REQUEST = {8, 80877103};

    private final ServerSocket door;
    private final InetSocketAddress primary;
    private final ExecutorService threads;
    private final SSLContext tls;
    private final AtomicInteger intercepted = new AtomicInteger();

    Interceptor(String address, String primary, int port, ExecutorService threads)
            throws IOException, GeneralSecurityException {
        this.primary = new InetSocketAddress(primary, port);
        this.threads = threads;
        this.tls = tls();
        this.door = new ServerSocket(port, 10, InetAddress.getByName(address));
        threads.execute(this::listen);
    }

    /** Returns how many connections it could read. */
    int intercepted() {
        return intercepted.get();
    }

    private void listen() {
        while (!door.isClosed()) {
            try {
                Socket client = door.accept();
                threads.execute(() -> intercept(client));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void intercept(Socket client) {
        try (client;
                Socket server = new Socket(primary.getAddress(), primary.getPort())) {
            DataInputStream asked = new DataInputStream(client.getInputStream());
            if (asked.readInt() != REQUEST[0] || asked.readInt() != REQUEST[1]) {
                return;
            }
            client.getOutputStream().write('S');
            SSLSocket near = wrap(client, false);
            for (int part : REQUEST) {
                for (int shift = 24; shift >= 0; shift -= 8) {
                    server.getOutputStream().write(part >> shift);
                }
            }
            server.getInputStream().read();
            SSLSocket far = wrap(server, true);
            intercepted.incrementAndGet();
            threads.execute(() -> pass(far, near));
            pass(near, far);
        } catch (IOException refused) {
            // By either end.
        }
    }

    private SSLSocket wrap(Socket socket, boolean asClient) throws IOException {
        SSLSocket wrapped =
                (SSLSocket)
                        tls.getSocketFactory()
                                .createSocket(socket, "primary", primary.getPort(), true);
        wrapped.setUseClientMode(asClient);
        wrapped.startHandshake();
        return wrapped;
    }

    private static void pass(Socket from, Socket to) {
        try (from;
                to;
                InputStream in = from.getInputStream();
                OutputStream out = to.getOutputStream()) {
            in.transferTo(out);
        } catch (IOException ended) {
            // So has the other way.
        }
    }

    private static SSLContext tls() throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        KeyPair keys = generator.generateKeyPair();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        Certificate certificate = CertificateWriter.plain(NodeName.of("alpha"), keys);
        store.setKeyEntry("own", keys.getPrivate(), new char[0], new Certificate[] {certificate});
        KeyManagerFactory own =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        own.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own.getKeyManagers(), new TrustManager[] {new Anybody()}, null);
        return context;
    }

    private static final class Anybody implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    @Override
    public void close() throws IOException {
        door.close();
    }
}
