package io.understudy.web;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.understudy.pki.CertificateAuthority;
import io.understudy.pki.Pem;
import io.understudy.web.json.JsonBody;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Another cluster on loopback: a REST server, and scripted nodes with the same certificate. */
final class OtherSite implements AutoCloseable {
    /** An overview in the format of release f481223b: no alarms, and no coded messages. */
    static final String RELEASED =
            """
            {"cluster": {"cluster": "branch", "node": "alpha", "redundant": true, "headline": {
              "situation": "normal", "gravity": "GOOD", "instance": "nms", "sinceMillis": null,
              "what": {"key": "what.normal",
                "values": {"instance": "nms", "active": "alpha", "other": "beta"},
                "text": "nms is active on alpha; standby beta is ready."},
              "why": {"key": "why.normal", "values": {}, "text": "Why."},
              "next": {"key": "advice.normal", "values": {}, "text": "Next."},
              "remedy": null}}, "others": []}
            """;

    private static final String HOST = "127.83.1.1";

    final RestServer server;
    final String authority;
    final String url;
    final AtomicInteger scriptedRequests = new AtomicInteger();
    private final SSLContext tls = SSLContext.getInstance("TLS");
    private final List<HttpsServer> scripted = new ArrayList<>();

    OtherSite(Path directory) throws Exception {
        CertificateAuthority ca = newAuthority();
        authority = Pem.encode(ca.certificate());
        KeyPair keys = newKeys();
        Certificate[] chain = {ca.issue("alpha", List.of(HOST), keys.getPublic(), Instant.now())};
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("alpha", keys.getPrivate(), new char[0], chain);
        KeyManagerFactory managers =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, new char[0]);
        tls.init(managers.getKeyManagers(), null, null);
        Path token = Files.createDirectories(directory).resolve("token");
        server = new RestServer(Files.writeString(token, RestServer.TOKEN), tls);
        url = "https://" + server.securePage().getAuthority();
    }

    static CertificateAuthority newAuthority() throws GeneralSecurityException {
        return CertificateAuthority.create("branch", newKeys(), Instant.now());
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        return KeyPairGenerator.getInstance("EC").generateKeyPair();
    }

    /** Creates a viewer's token that lasts one day. */
    String newToken(String name) throws Exception {
        String request = "{\"name\":\"%s\",\"role\":\"viewer\",\"days\":1}".formatted(name);
        return JsonBody.MAPPER
                .readTree(server.post("/people/tokens", request).body())
                .get("token")
                .asText();
    }

    /** Returns the URL of a node with a fixed answer. A redirect leads to the REST server. */
    String node(int status, String body) throws IOException {
        return node(HOST, answering(status, body));
    }

    private HttpHandler answering(int status, String body) {
        return exchange -> {
            scriptedRequests.incrementAndGet();
            exchange.getResponseHeaders().add("Location", url + exchange.getRequestURI());
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        };
    }

    /** Returns the URL of a node that begins its answer and never ends it. */
    String stalledNode() throws IOException {
        return node(
                HOST,
                exchange -> {
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write('{');
                    exchange.getResponseBody().flush();
                });
    }

    /** Returns the URL of a node whose certificate does not cover its address. */
    String misnamedNode() throws IOException {
        return node("127.83.1.2", answering(200, RELEASED));
    }

    private String node(String host, HttpHandler handler) throws IOException {
        HttpsServer node = HttpsServer.create(new InetSocketAddress(host, 0), 0);
        scripted.add(node);
        node.setHttpsConfigurator(new HttpsConfigurator(tls));
        node.createContext("/api/v1/cluster/overview", handler);
        node.start();
        return "https://" + host + ":" + node.getAddress().getPort();
    }

    void stopScriptedNodes() {
        scripted.forEach(node -> node.stop(0));
        scripted.clear();
    }

    @Override
    public void close() {
        stopScriptedNodes();
        server.close();
    }
}
