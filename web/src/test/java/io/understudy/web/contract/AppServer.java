package io.understudy.web.contract;

import io.understudy.core.testing.Configured;
import io.understudy.ejb.MailServer;
import io.understudy.testsupport.FreePorts;
import io.understudy.testsupport.WaitTimeoutError;
import io.understudy.web.node.FakeApplications;
import io.understudy.web.node.FakeHosts;
import io.understudy.web.node.FakeProcedures;
import io.understudy.web.node.FakeSplits;
import io.understudy.web.node.MemoryAudit;
import io.understudy.web.node.MemoryRoster;
import io.understudy.web.node.RememberingNode;
import io.understudy.web.notice.FakeNotices;
import io.understudy.web.outside.SiteCertificate;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.importer.ZipImporter;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/**
 * The built WAR in a Payara Micro of its own. Arquillian's is shared with other tests, and starts
 * before a test could give it a data directory.
 */
final class AppServer implements Closeable {

    private static final Duration START_LIMIT = Duration.ofMinutes(5);
    private static final Path LOG = Path.of("target/contract/payara.log");

    private final Process process;
    private final int port = FreePorts.next();
    private final int httpsPort = FreePorts.next();
    private final Path keyStore;
    private final MailServer mail = new MailServer(false);

    /** Starts it without waiting, so that the services can start meanwhile. */
    AppServer(Path data) throws Exception {
        Path war = data.resolve("understudy.war");
        ShrinkWrap.create(ZipImporter.class, "understudy.war")
                .importFrom(new File("target/understudy.war"))
                .as(WebArchive.class)
                .addClasses(
                        StandInNode.class,
                        StandInAlerts.class,
                        FakeNotices.class,
                        RememberingNode.class,
                        MemoryAudit.class,
                        MemoryRoster.class,
                        FakeSplits.class,
                        FakeProcedures.class,
                        FakeApplications.class,
                        FakeHosts.class,
                        Configured.class)
                .as(ZipExporter.class)
                .exportTo(war.toFile());
        Path boot =
                Files.writeString(
                        data.resolve("preboot"),
                        "set configs.config.server-config.network-config.network-listeners"
                                + ".network-listener.http-listener.address=127.0.0.1\n");
        SiteCertificate.make(data, "127.0.0.1");
        keyStore = data.resolve("site-127.0.0.1.p12");
        Files.write(boot, httpsSettings(), StandardOpenOption.APPEND);
        Files.createDirectories(LOG.getParent());
        process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-Xmx384m",
                                "-Duser.timezone=UTC",
                                "-D" + StandInAlerts.MAIL_PORT + "=" + mail.port(),
                                "-Djava.io.tmpdir=" + Files.createDirectory(data.resolve("tmp")),
                                "-Dunderstudy.data.directory=" + data,
                                "-jar",
                                Path.of("target/payara-micro.jar").toAbsolutePath().toString(),
                                "--deploy",
                                war.toString(),
                                "--contextroot",
                                "/",
                                "--port",
                                Integer.toString(port),
                                "--prebootcommandfile",
                                boot.toString(),
                                "--nohazelcast",
                                "--disablephonehome")
                        .redirectErrorStream(true)
                        .redirectOutput(LOG.toFile())
                        .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    }

    private List<String> httpsSettings() {
        String network = "set configs.config.server-config.network-config.";
        String listener = network + "network-listeners.network-listener.https-listener.";
        String protocol = network + "protocols.protocol.https-listener.";
        return List.of(
                listener + "address=127.0.0.1",
                listener + "port=" + httpsPort,
                listener + "enabled=true",
                protocol + "http.http2-enabled=false",
                protocol + "ssl.classname=org.glassfish.grizzly.config.ssl.JSSEImplementation",
                protocol + "ssl.key-store=" + keyStore,
                protocol + "ssl.cert-nickname=site");
    }

    /** Returns the HTTPS address, which signing in needs. */
    URI https() {
        return URI.create("https://127.0.0.1:" + httpsPort);
    }

    /** Returns the PKCS12 file with the HTTPS certificate. It has Payara's default password. */
    Path keyStore() {
        return keyStore;
    }

    /** Returns the base of the REST API once it answers. */
    URI awaitApi() throws IOException, InterruptedException {
        URI api = URI.create("http://127.0.0.1:" + port + "/api/v1");
        HttpClient http = HttpClient.newHttpClient();
        HttpRequest probe =
                HttpRequest.newBuilder(URI.create(api + "/audit")).timeout(START_LIMIT).build();
        long start = System.nanoTime();
        String last = "";
        while (System.nanoTime() - start < START_LIMIT.toNanos()) {
            if (!process.isAlive()) {
                throw new IOException("Payara has ended; see " + LOG.toAbsolutePath());
            }
            try {
                int status = http.send(probe, HttpResponse.BodyHandlers.discarding()).statusCode();
                if (status == 401) {
                    return api;
                }
                last = "HTTP " + status;
            } catch (IOException notYet) {
                last = notYet.toString();
            }
            Thread.sleep(200);
        }
        throw new WaitTimeoutError("not deployed (" + last + "); see " + LOG.toAbsolutePath());
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        mail.close();
    }
}
