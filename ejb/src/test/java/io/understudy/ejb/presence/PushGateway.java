package io.understudy.ejb.presence;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.pki.PemBlock;
import io.understudy.presence.bench.ChatSite;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** The receiving side of a server-to-server stream (RFC 6120, XEP-0220) that accepts any peer. */
final class PushGateway implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 30_000;
    private static final String HEADER =
            "<stream:stream xmlns='jabber:server' xmlns:stream='http://etherx.jabber.org/streams'"
                    + " xmlns:db='jabber:server:dialback' version='1.0' id='s'><stream:features>%s</stream:features>";

    private final ServerSocket listener;
    private final SSLContext tls = SSLContext.getInstance("TLS");
    private final String domain;

    PushGateway(ChatSite site, String domain) throws Exception {
        this.domain = domain;
        byte[] key =
                PemBlock.findAll(Files.readString(site.authority().resolveSibling("key.pem")))
                        .get(0)
                        .der();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                "gateway",
                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)),
                new char[0],
                site.trust().getAcceptedIssuers());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, new char[0]);
        tls.init(keys.getKeyManagers(), null, null);
        listener = new ServerSocket(5269, 1, InetAddress.getByName(domain));
        listener.setSoTimeout(TIMEOUT_MILLIS);
    }

    /** Accepts one connection, and returns its first request. */
    String awaitNotification() throws IOException {
        try (Socket plain = listener.accept()) {
            plain.setSoTimeout(TIMEOUT_MILLIS);
            answer(
                    plain,
                    "<stream:stream[^>]*>",
                    HEADER.formatted("<starttls xmlns='urn:ietf:params:xml:ns:xmpp-tls'/>"));
            answer(plain, "<starttls[^>]*>", "<proceed xmlns='urn:ietf:params:xml:ns:xmpp-tls'/>");
            Socket secure = tls.getSocketFactory().createSocket(plain, null, true);
            answer(
                    secure,
                    "<stream:stream[^>]*>",
                    HEADER.formatted("<dialback xmlns='urn:xmpp:features:dialback'/>"));
            answer(
                    secure,
                    "</db:result>",
                    "<db:result type='valid' from='%s' to='%s'/>"
                            .formatted(domain, ChatSite.DOMAIN));
            return answer(secure, "</iq>", "</stream:stream>");
        }
    }

    private static String answer(Socket socket, String awaited, String reply) throws IOException {
        StringBuilder read = new StringBuilder();
        while (!Pattern.compile(awaited).matcher(read).find()) {
            int next = socket.getInputStream().read();
            if (next < 0) {
                throw new EOFException("no " + awaited + " in " + read);
            }
            read.append((char) next);
        }
        socket.getOutputStream().write(reply.getBytes(UTF_8));
        return read.toString();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
