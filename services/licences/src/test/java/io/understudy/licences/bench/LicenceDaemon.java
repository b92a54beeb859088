package io.understudy.licences.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.licences.client.AuthorityTrust;
import io.understudy.licences.client.LicenceClient;
import io.understudy.licences.file.SignedFile;
import io.understudy.licences.file.SignedKind;
import io.understudy.licences.file.SiteInvitation;
import io.understudy.licences.name.ServerKeys;
import io.understudy.licences.server.LicenceService;
import io.understudy.licences.server.LicenceSettings;
import io.understudy.licences.store.RandomWords;
import io.understudy.licences.view.LicensedHost;
import io.understudy.part.store.BoundSql;
import io.understudy.part.store.Connections;
import io.understudy.part.store.PartDatabase;
import io.understudy.part.store.PartPostgres;
import io.understudy.part.store.SealedSecrets;
import io.understudy.testsupport.FreePorts;
import io.understudy.testsupport.WaitTimeoutError;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** A real licence daemon in this process, with its own database and without the application. */
public class LicenceDaemon implements AutoCloseable {

    /** Where it listens while its node serves, and so its first name. */
    public static final String VIRTUAL = "127.0.0.1";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** The clock of all its nodes. */
    public final SetClock clock = new SetClock();

    private final HttpClient http = HttpClient.newHttpClient();
    private final Path directory;
    private final PartDatabase database;
    private final int port;
    private final Map<String, LicenceService> nodes = new LinkedHashMap<>();

    /**
     * Starts it on the node alpha.
     *
     * @param directory the console finds it in {@code run} below
     */
    public LicenceDaemon(PartPostgres postgres, Path directory) throws Exception {
        this.directory = Files.createDirectories(directory);
        String name = "licences_" + UUID.randomUUID().toString().replace("-", "");
        postgres.query("CREATE DATABASE " + name);
        database =
                new PartDatabase(
                        postgres.place().addresses(), name, postgres.place().user(), "", "test");
        port = FreePorts.next();
        Files.writeString(
                directory.resolve("key"), Base64.getEncoder().encodeToString(new byte[32]));
        start("alpha", "machine-1", "large");
        until("it has a certificate", () -> answersAt(VIRTUAL));
    }

    /** Changes its database directly, as a server of another version would. */
    public void execute(String sql) throws SQLException {
        try (Connection connection = database.connect(PartDatabase.Wanted.WRITABLE);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
            connection.commit();
        }
    }

    /** Starts a node, or starts it anew on another host; alpha serves. */
    public final void start(String node, String machine, String hostClass) throws Exception {
        stop(node);
        Path state = Files.createDirectories(run(node)).resolve("state");
        Files.writeString(state, "UNDERSTUDY_ACTIVE=alpha\nUNDERSTUDY_OTHER_NODE=other\n");
        Files.writeString(directory.resolve("machine"), machine);
        Path file =
                Files.writeString(
                        directory.resolve("licences.properties"),
                        """
                database.addresses=%s
                database.name=%s
                database.user=%s
                licences.key-file=key
                licences.host-file=machine
                licences.class=%s
                licences.port=%d
                licences.active-addresses=%s
                """
                                .formatted(
                                        database.addresses(),
                                        database.database(),
                                        database.user(),
                                        hostClass,
                                        port,
                                        VIRTUAL));
        LicenceSettings settings =
                LicenceSettings.read(
                        file,
                        Map.of(
                                "UNDERSTUDY_STATE_FILE",
                                state.toString(),
                                "UNDERSTUDY_INSTANCE",
                                "nms"),
                        node);
        nodes.put(node, new LicenceService(settings, clock));
        until(node + " is known", () -> isKnown(settings.host()));
    }

    private boolean isKnown(LicensedHost host) throws SQLException {
        return !query(
                                "SELECT 1 FROM pg_tables WHERE tablename = 'understudy_licence_holder_schema'")
                        .isEmpty()
                && query("SELECT node || id || class FROM understudy_licence_host")
                        .contains(host.node() + host.id() + host.hostClass());
    }

    /** Ends a node's licence server. */
    public final void stop(String node) throws IOException {
        LicenceService running = nodes.remove(node);
        if (running != null) {
            running.close();
        }
    }

    private Path run(String node) {
        return directory.resolve(node.equals("alpha") ? "run" : node);
    }

    /** Returns the address of the products' port under a name. */
    public final String url(String name) {
        return "https://" + name + ":" + port;
    }

    /** Returns the authority's certificate. */
    public final String authority() throws Exception {
        return connections().read(keys()::authority);
    }

    private Connections connections() {
        return new Connections(() -> database);
    }

    private ServerKeys keys() throws IOException {
        return new ServerKeys(
                SealedSecrets.read(directory.resolve("key"), new SecureRandom()), clock);
    }

    /** Returns the first column of a query's rows. */
    public final List<String> query(String sql) throws SQLException {
        return connections().read(c -> BoundSql.all(c, sql, row -> row.getString(1)));
    }

    /** Seeds a site and returns its invitation, so that this daemon can be a test's centre. */
    public String seedSite(String name) throws Exception {
        String secret = RandomWords.next(new SecureRandom());
        String insert =
                "INSERT INTO understudy_licence_site (name, secret) VALUES (?, ?) RETURNING id";
        long id =
                connections()
                        .change(c -> BoundSql.number(c, insert, name, RandomWords.hash(secret)));
        SiteInvitation invitation = new SiteInvitation(id, name, url(VIRTUAL), authority(), secret);
        return SignedFile.write(
                        SignedKind.INVITATION,
                        name,
                        invitation,
                        connections().read(keys()::signing))
                .text();
    }

    /** Calls the control port of alpha; a refusal fails the test. */
    public JsonNode control(String path, String body) throws Exception {
        Properties published = new Properties();
        published.load(new StringReader(Files.readString(run("alpha").resolve("part-licences"))));
        URI uri = URI.create("http://127.0.0.1:" + published.get("port") + "/" + path);
        HttpRequest request =
                HttpRequest.newBuilder(uri)
                        .timeout(LIMIT)
                        .header("Authorization", "Bearer " + published.get("key"))
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        assertEquals(200, response.statusCode(), response::body);
        return JSON.readTree(response.body());
    }

    /**
     * Returns a client that checks the certificate's issuer and name, but not its dates: the daemon
     * renews it by {@link #clock}, which a test may have set years ahead.
     */
    public final HttpClient client() throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(
                null,
                new TrustManager[] {new IssuedBy(AuthorityTrust.certificate(authority()))},
                null);
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .connectTimeout(LIMIT)
                .build();
    }

    private record IssuedBy(X509Certificate authority) implements X509TrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type)
                throws CertificateException {
            try {
                chain[0].verify(authority.getPublicKey());
            } catch (GeneralSecurityException e) {
                throw new CertificateException(e);
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type)
                throws CertificateException {
            throw new CertificateException("only for servers");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[] {authority};
        }
    }

    /** Returns whether the products' port answers with a certificate for a name. */
    public final boolean answersAt(String name) throws Exception {
        try {
            return AuthorityTrust.client(authority())
                            .send(
                                    HttpRequest.newBuilder(URI.create(url(name) + "/openapi"))
                                            .timeout(LIMIT)
                                            .build(),
                                    HttpResponse.BodyHandlers.discarding())
                            .statusCode()
                    == 200;
        } catch (IOException not) {
            return false;
        }
    }

    /** Returns a product with a state file of this name. */
    public LicenceClient product(String host) throws Exception {
        return new LicenceClient(
                AuthorityTrust.client(authority()),
                directory.resolve(host),
                host,
                Clock.systemUTC());
    }

    /** Waits for what a round of the licence server does. */
    public static void until(String what, Callable<Boolean> done) throws Exception {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (!done.call()) {
            if (System.nanoTime() - end >= 0) {
                throw new WaitTimeoutError("not within " + LIMIT + ": " + what);
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    @Override
    public void close() throws IOException {
        for (String node : List.copyOf(nodes.keySet())) {
            stop(node);
        }
    }
}
