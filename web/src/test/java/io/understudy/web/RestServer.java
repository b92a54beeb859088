package io.understudy.web;

import io.understudy.access.api.AccessServices;
import io.understudy.cluster.tls.CertificateWriter;
import io.understudy.core.node.NodeName;
import io.understudy.ejb.grid.GridStatus;
import io.understudy.ejb.management.BeanContainer;
import io.understudy.ejb.management.ServiceRegistry;
import io.understudy.node.face.Node;
import io.understudy.node.task.ClusterJobs;
import io.understudy.web.audit.OperationMonitor;
import io.understudy.web.backup.FakeClusterBackups;
import io.understudy.web.copy.FakeCopyControl;
import io.understudy.web.event.EventStream;
import io.understudy.web.event.EventWaiters;
import io.understudy.web.https.FakeCertificates;
import io.understudy.web.manual.ManualServlet;
import io.understudy.web.node.NodeSource;
import io.understudy.web.node.RememberingNode;
import io.understudy.web.node.Subsystems;
import io.understudy.web.notice.FakeNotices;
import io.understudy.web.plain.RestApplication;
import io.understudy.web.security.AccessGate;
import io.understudy.web.security.AdminToken;
import io.understudy.web.security.FailedAttempts;
import io.understudy.web.security.SecurityHeaders;
import io.understudy.web.services.FakeServices;
import jakarta.enterprise.inject.Instance;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.glassfish.grizzly.http.server.HttpServer;
import org.glassfish.grizzly.http.server.NetworkListener;
import org.glassfish.grizzly.http.server.StaticHttpHandler;
import org.glassfish.grizzly.servlet.WebappContext;
import org.glassfish.grizzly.ssl.SSLEngineConfigurator;
import org.glassfish.jersey.internal.inject.AbstractBinder;
import org.glassfish.jersey.server.ResourceConfig;

/** The resources and providers of this module on a bare HTTP server, with a fake node behind. */
final class RestServer implements AutoCloseable {

    static final String TOKEN = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

    final RememberingNode node = new RememberingNode();
    final FakeCopyControl copies = new FakeCopyControl();
    final FakeCertificates certificates = new FakeCertificates();
    final FakeNotices notices = new FakeNotices();
    final FakeClusterBackups backups = new FakeClusterBackups();
    final FakeServices services = new FakeServices();
    final GridStatus grid = new GridStatus();
    final ClusterJobs jobs = new ClusterJobs();

    private final HttpServer http = new HttpServer();
    private final WebappContext context = new WebappContext("understudy");
    private final HttpClient client = client();
    private final ScheduledExecutorService executor =
            Executors.newSingleThreadScheduledExecutor(
                    task -> new Thread(task, "test-event-waiters"));
    final EventWaiters waiters = new EventWaiters(executor);
    private final NetworkListener listener;
    private final NetworkListener secure;
    private final Path run;
    private BeanContainer beans;

    RestServer(Path tokenFile) throws IOException {
        this(tokenFile, identity());
    }

    RestServer(Path tokenFile, SSLContext identity) throws IOException {
        run = tokenFile.resolveSibling("run");
        listener = new NetworkListener("rest", "127.83.1.1", 0);
        http.addListener(listener);
        secure = new NetworkListener("secure", "127.83.1.1", 0);
        secure.setSecure(true);
        secure.setSSLEngineConfig(
                new SSLEngineConfigurator(identity).setClientMode(false).setNeedClientAuth(false));
        http.addListener(secure);
        RestApplication.addResources(context, configuration(tokenFile));
        RestApplication.addServlet(
                context, new EventStream(new FixedSource(node), gate(tokenFile), waiters));
        RestApplication.addServlet(context, new ManualServlet());
        context.addFilter("headers", new SecurityHeaders())
                .addMappingForUrlPatterns(null, "/manual/*");
        context.deploy(http);
        // The pages as they are in the sources, and the libraries that the build unpacks.
        StaticHttpHandler pages =
                new StaticHttpHandler("src/main/webapp", "target/generated-webapp");
        http.getServerConfiguration().addHttpHandler(pages, "/");
        http.start();
    }

    private AccessGate gate(Path tokenFile) {
        return new AccessGate(
                new AdminToken(() -> Optional.of(tokenFile)),
                new FailedAttempts(),
                new FixedSource(node));
    }

    private ResourceConfig configuration(Path tokenFile) {
        ResourceConfig config = RestApplication.configuration();
        return config.register(
                new AbstractBinder() {
                    @Override
                    protected void configure() {
                        bind(new FixedSource(node)).to(NodeSource.class);
                        bind(new FixedSubsystems(copies, certificates, notices, backups, services))
                                .to(Subsystems.class);
                        // Plain objects, so that the status needs no bean container.
                        bind(grid).to(GridStatus.class);
                        bind(jobs).to(ClusterJobs.class);
                        bind(waiters).to(EventWaiters.class);
                        bind(new OperationMonitor(executor)).to(OperationMonitor.class);
                        bind(BeanContainer.registry(run)).to(ServiceRegistry.class);

                        for (Class<?> type :
                                BeanContainer.beansIn(
                                        "io/understudy/web/(aaa|devices|licences|presence|imports)/.*")) {
                            bindAsContract(type);
                        }
                        for (Class<?> type :
                                BeanContainer.beansIn("io/understudy/ejb/(?!grid/)\\w+/.*")) {
                            if (type != ServiceRegistry.class) {
                                bindBean(type);
                            }
                        }
                        bind(gate(tokenFile)).to(AccessGate.class);
                    }

                    private <T> void bindBean(Class<T> type) {
                        bindFactory(() -> beans().get(type)).to(type);
                    }
                });
    }

    /** Returns the service beans, which start at their first use. */
    synchronized BeanContainer beans() {
        if (beans == null) {
            beans = new BeanContainer(run);
        }
        return beans;
    }

    HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(
                        URI.create("http://127.83.1.1:" + listener.getPort() + "/api/v1" + path))
                .timeout(Duration.ofSeconds(20));
    }

    /** The same over HTTPS. */
    HttpRequest.Builder securely(String path) {
        return HttpRequest.newBuilder(securePage().resolve("/api/v1" + path))
                .timeout(Duration.ofSeconds(20))
                .header("Content-Type", "application/json");
    }

    /** Where a browser finds the page over HTTPS. */
    URI securePage() {
        return URI.create("https://127.83.1.1:" + secure.getPort() + "/index.html");
    }

    /** Where a browser finds the page. */
    URI page() {
        return URI.create("http://127.83.1.1:" + listener.getPort() + "/index.html");
    }

    HttpRequest.Builder operator(String path) {
        return request(path).header("Authorization", "Bearer " + TOKEN);
    }

    HttpResponse<String> send(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    HttpResponse<InputStream> open(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    }

    CompletableFuture<HttpResponse<String>> sendLater(HttpRequest.Builder request) {
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return send(operator(path));
    }

    HttpResponse<String> post(String path, String json) throws IOException, InterruptedException {
        return send(
                operator(path)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    HttpResponse<String> delete(String path) throws IOException, InterruptedException {
        return send(operator(path).header("X-Operator", "ann").DELETE());
    }

    HttpResponse<String> put(String path, String yaml) throws IOException, InterruptedException {
        return send(
                operator(path)
                        .header("Content-Type", "application/yaml")
                        .PUT(HttpRequest.BodyPublishers.ofString(yaml)));
    }

    @Override
    public void close() {
        context.undeploy();
        http.shutdownNow();
        executor.shutdownNow();
        if (beans != null) {
            beans.close();
        }
    }

    /** A key and a certificate of this server's own, which its client alone trusts. */
    private static SSLContext identity() throws IOException {
        try {
            char[] nothing = new char[0];
            KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
            Certificate[] own = {CertificateWriter.plain(NodeName.of("alpha"), keys)};
            // PKCS12 would derive a key from the password at every start.
            KeyStore store = KeyStore.getInstance("JKS");
            store.load(null, nothing);
            store.setKeyEntry("alpha", keys.getPrivate(), nothing, own);
            KeyManagerFactory managers =
                    KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            managers.init(store, nothing);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(managers.getKeyManagers(), null, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    /** Takes any certificate: the test's own server is all that it calls. */
    private static final class Trusting extends X509ExtendedTrustManager {

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    private static HttpClient client() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new Trusting()}, null);
            return HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .sslContext(context)
                    .build();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static final class FixedSource extends NodeSource {

        private final Node node;
        private final RememberingNode fake;

        private FixedSource(RememberingNode fake) {
            node = fake.node();
            this.fake = fake;
        }

        @Override
        public Optional<AccessServices> accessIfPresent() {
            return Optional.of(fake.accessServices());
        }

        @Override
        public Optional<Node> ifPresent() {
            return Optional.of(node);
        }
    }

    private static final class FixedSubsystems extends Subsystems {

        private final List<Object> all;

        private FixedSubsystems(Object... all) {
            this.all = List.of(all);
        }

        @Override
        protected <B, T> Optional<T> find(
                Class<T> type, Instance<B> bean, Function<B, Optional<T>> getter) {
            return all.stream().filter(type::isInstance).map(type::cast).findFirst();
        }
    }
}
