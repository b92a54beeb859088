package io.understudy.access.https;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.understudy.cluster.configuration.ReplicatedConfiguration;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.cluster.register.Suffrage;
import io.understudy.core.alarm.Fault;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.config.node.NodeConfiguration.Role;
import io.understudy.core.https.ConsoleNames;
import io.understudy.core.node.NodeName;
import io.understudy.core.testing.Configured;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.alarm.AlarmChecks;
import io.understudy.node.task.ClusterJobs;
import io.understudy.os.io.ResourceStack;
import io.understudy.pki.Pem;
import io.understudy.pki.PrivateKeys;
import io.understudy.testsupport.FreePorts;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of one node, with the JDK's HTTPS server as its listener. */
class HttpsSupervisorTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final NodeName ALPHA = NodeName.of("alpha");
    private static final String HOST = "127.0.0.1";

    @TempDir private Path data;
    private final ResourceStack resources = new ResourceStack();
    private volatile Instant now = Instant.parse("2027-03-01T12:00:00Z");
    private volatile HttpsServer listener;

    /** The listener takes the port without answering, and time passes faster. */
    private volatile boolean late;

    private Callable<List<Fault>> check;
    private Runnable recheck;

    @AfterEach
    void close() {
        resources.close();
        stopListener();
    }

    @Test
    void eachFaultLastsUntilItsCauseIsRemoved() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
            start(taken.getLocalPort());
            awaitFaults("HTTPS_FAILED");
        }
        awaitFaults();

        Instant right = now;
        now = Instant.EPOCH;
        awaitFaults("HTTPS_FAILED");
        now = right;
        awaitFaults();

        Instant end = installCertificate();
        now = end.minus(Duration.ofDays(20));
        awaitFaults("HTTPS_OWN_ENDS");
        now = end.plusSeconds(1);
        awaitFaults("HTTPS_OWN_REFUSED");
        new HttpsFiles(data).own(Optional.empty());
        awaitFaults();
    }

    @Test
    void aListenerThatAnswersLateEndsTheFault() throws Exception {
        int port = FreePorts.next();
        late = true;
        start(port);
        awaitFaults("HTTPS_FAILED");

        HttpsServer first = listener;
        first.start();
        awaitFaults();
        assertSame(first, listener, "the listener was not opened again");
    }

    private Instant installCertificate() throws Exception {
        KeyPair keys = PrivateKeys.generate();
        X509Certificate certificate =
                ConsoleAuthority.create("office", now)
                        .sign(
                                ALPHA,
                                new ConsoleNames(Set.of("nms.example"), Set.of()),
                                keys.getPublic(),
                                now);
        new HttpsFiles(data)
                .own(
                        Optional.of(
                                (Pem.encode(certificate) + Pem.encode(keys))
                                        .getBytes(StandardCharsets.UTF_8)));
        return certificate.getNotAfter().toInstant();
    }

    private void awaitFaults(String... codes) {
        recheck.run();
        await().atMost(LIMIT)
                .untilAsserted(
                        () ->
                                assertEquals(
                                        List.of(codes),
                                        check.call().stream().map(Fault::code).toList()));
    }

    private void start(int port) throws IOException {
        NodeConfiguration node =
                Configured.node(
                        ALPHA,
                        Role.PRIMARY,
                        HOST,
                        Optional.empty(),
                        "campus",
                        List.of(new Member(ALPHA, HOST)),
                        20_000,
                        "secret",
                        0,
                        port,
                        data.toString());
        Secret secret = Secret.of(Secret.fresh().getBytes(StandardCharsets.UTF_8));
        PeerServer server = resources.add(new PeerServer(node, secret, ""));
        PeerClient client = resources.add(new PeerClient(node, secret, ""));
        ReplicatedConfiguration authority =
                resources.add(
                        new ReplicatedConfiguration(
                                "console-authority",
                                node,
                                secret,
                                data,
                                server,
                                client,
                                LIMIT,
                                Clock.systemUTC(),
                                alarm -> {},
                                Suffrage.granted()));
        InvocationHandler answers =
                (proxy, method, arguments) ->
                        switch (method.getName()) {
                            case "node" -> node;
                            case "data" -> data;
                            case "server" -> server;
                            case "client" -> client;
                            case "consoleAuthority" -> authority;
                            case "derive" -> secret.deriveHex((String) arguments[0]);
                            case "groups" -> List.of();
                            case "others" -> Map.of();
                            case "isRemoved" -> false;
                            case "wall" -> Clock.fixed(now, ZoneOffset.UTC);
                            case "nanos" ->
                                    (LongSupplier) () -> System.nanoTime() * (late ? 100 : 1);
                            case "checks" -> (AlarmChecks) (name, interval, body) -> check = body;
                            case "whenConfigured" -> {
                                recheck = (Runnable) arguments[0];
                                yield null;
                            }
                            case "tell" -> null;
                            default -> throw new UnsupportedOperationException(method.getName());
                        };
        NodeAccess access =
                (NodeAccess)
                        Proxy.newProxyInstance(
                                NodeAccess.class.getClassLoader(),
                                new Class<?>[] {NodeAccess.class},
                                answers);
        resources.add(new HttpsSupervisor(access, () -> listen(port), new ClusterJobs())).start();
    }

    private void listen(int port) throws IOException {
        stopListener();
        char[] password = "changeit".toCharArray();
        try {
            KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
            keys.init(
                    KeyStore.getInstance(new HttpsFiles(data).keyStore().toFile(), password),
                    password);
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(keys.getKeyManagers(), null, null);
            listener = HttpsServer.create(new InetSocketAddress(HOST, port), 16);
            listener.setHttpsConfigurator(new HttpsConfigurator(tls));
            if (!late) {
                listener.start();
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private void stopListener() {
        if (listener != null) {
            listener.stop(0);
        }
    }
}
