package io.understudy.cli.node;

import io.understudy.cli.archive.ClassArchive;
import io.understudy.cli.remote.NodeSetup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Payara Micro with understudy.war, both out of the distribution. */
final class PayaraMicro implements AppServer {

    private static final String HTTP_ENABLED =
            "set configs.config.server-config.network-config.network-listeners.network-listener"
                    + ".http-listener.enabled=";

    /** Per listener. Payara's 200 would all start in a burst, and compete with lease renewals. */
    private static final int HTTP_THREADS = 48;

    private final NodeSetup setup;
    private final Distribution distribution;
    private final Path run;
    private final Path logs;
    private final ClassArchive archive;
    private Optional<StartupResponder> responder = Optional.empty();

    /**
     * @param archive what it loads at its start
     */
    PayaraMicro(
            NodeSetup setup, Distribution distribution, DataDirectory data, ClassArchive archive) {
        this.archive = archive;
        this.setup = setup;
        this.distribution = distribution;
        this.run = data.run();
        this.logs = data.logs();
    }

    @Override
    public List<String> command(List<String> options) throws IOException {
        ServerCommand parts = new ServerCommand(setup, distribution);
        Path logging = writeLogging();
        // The last process may have ended before it took the port.
        responder.ifPresent(StartupResponder::close);
        responder =
                StartupResponder.open(
                        setup.node().name().value(),
                        new InetSocketAddress(setup.node().address(), setup.node().httpPort()));
        Path boot = writeBoot();
        List<String> command = new ArrayList<>(Distribution.ownSession());
        command.add(Distribution.java());
        command.addAll(ServerCommand.SMALL);
        command.addAll(ServerCommand.COLLECTOR);
        // The maximum is generous, because a full heap stops all threads.
        command.addAll(List.of("-Xms192m", "-Xmx512m"));
        command.add("-Dorg.jboss.weld.xml.disableValidating=true");
        command.addAll(parts.nodeOptions(run, "", Distribution.payaraMajor()));
        command.addAll(options);
        responder.ifPresent(open -> command.add(open.option()));
        command.addAll(archive.options(Archives.classes(run)));
        // Its own launcher would say which jar names the others, and where they lie.
        Path jar = distribution.payara();
        command.add("-Dfish.payara.micro.BootJar=" + jar.toFile().toURI());
        command.add("-Dfish.payara.micro.UnpackDir=" + jar.getParent());
        command.addAll(archive.program());
        command.addAll(List.of("--deploy", distribution.war().toString(), "--contextroot", "/"));
        // Its own Hazelcast would hold up the boot, and run commands for whoever joins it.
        command.add("--nohazelcast");
        command.addAll(List.of("--port", Integer.toString(setup.node().httpPort())));
        command.addAll(List.of("--prebootcommandfile", boot.toString()));
        if (responder.isPresent()) {
            Path deployed = Files.write(run.resolve("deployed.txt"), List.of(HTTP_ENABLED + true));
            command.addAll(List.of("--postdeploycommandfile", deployed.toString()));
        }
        command.addAll(List.of("--logproperties", logging.toString()));
        command.addAll(List.of("--name", setup.node().name().value(), "--disablephonehome"));
        return command;
    }

    @Override
    public Path log() {
        return logs.resolve("server.0.log");
    }

    @Override
    public Optional<String> lastOfStart() {
        return Optional.of(") ready in ");
    }

    /** Payara Micro has no option for the address that HTTP binds to. */
    private Path writeBoot() throws IOException {
        String network = "set configs.config.server-config.network-config.";
        String http = network + "protocols.protocol.http-listener.http.";
        List<String> settings = new ArrayList<>(https(network));
        settings.addAll(nameless(http));
        responder.ifPresent(open -> settings.add(HTTP_ENABLED + false));
        settings.add(
                "set configs.config.server-config.thread-pools.thread-pool.http-thread-pool"
                        + ".max-thread-pool-size="
                        + HTTP_THREADS);
        settings.addAll(
                List.of(
                        network
                                + "network-listeners.network-listener.http-listener.address="
                                + setup.node().address(),
                        // Looks every two seconds whether an application's files were replaced.
                        "set configs.config.server-config.admin-service.das-config"
                                + ".dynamic-reload-enabled=false",
                        // The descriptors are the build's own, and the Arquillian tests validate
                        // them.
                        "set configs.config.server-config.admin-service.das-config"
                                + ".deploy-xml-validation=none",
                        "set resources.jdbc-connection-pool.H2Pool.property.URL="
                                + JobRepository.URL));
        return Files.write(run.resolve("boot.txt"), settings);
    }

    /**
     * The listener for HTTPS stays closed until the node has a certificate and opens it. It listens
     * on all addresses, as virtual ones come and go.
     */
    private List<String> https(String network) {
        if (setup.node().httpsPort() == 0) {
            return List.of();
        }
        String protocol = network + "protocols.protocol.https-listener.";
        List<String> settings = new ArrayList<>(nameless(protocol + "http."));
        settings.addAll(
                List.of(
                        network
                                + "network-listeners.network-listener.https-listener.port="
                                + setup.node().httpsPort(),
                        // One protocol on both ports, and less of the server that strangers reach.
                        protocol + "http.http2-enabled=false",
                        // The app server's own one reads its key store once in a process's life.
                        protocol
                                + "ssl.classname=org.glassfish.grizzly.config.ssl.JSSEImplementation",
                        protocol + "ssl.key-store=${understudy.data.directory}/access/https.p12",
                        protocol + "ssl.cert-nickname=https"));
        return settings;
    }

    /** Strangers need not learn what serves them. Payara 7 has no second header to say it. */
    private static List<String> nameless(String http) {
        return Distribution.payaraMajor() == 6
                ? List.of(http + "server-header=false", http + "xpowered-by=false")
                : List.of(http + "server-header=false");
    }

    private Path writeLogging() throws IOException {
        List<String> lines =
                List.of(
                        "handlers=java.util.logging.FileHandler",
                        "java.util.logging.FileHandler.pattern=" + logs.resolve("server.%g.log"),
                        "java.util.logging.FileHandler.limit=10000000",
                        "java.util.logging.FileHandler.count=5",
                        "java.util.logging.FileHandler.append=true",
                        "java.util.logging.FileHandler.encoding=UTF-8",
                        "java.util.logging.FileHandler.formatter=java.util.logging.SimpleFormatter",
                        "java.util.logging.SimpleFormatter.format="
                                + "%1$tFT%1$tT.%1$tL%1$tz %4$-7s %3$s: %5$s%6$s%n",
                        ".level=INFO",
                        // Says which class the filter above refused.
                        "java.io.serialization.level=FINE",
                        "java.util.logging.FileHandler.level=ALL",
                        "javax.enterprise.level=WARNING",
                        // Lists the JNDI names of every bean.
                        "jakarta.enterprise.ejb.container.level=WARNING",
                        // Certificates of authorities that have expired, whole, at every start.
                        "javax.enterprise.system.security.ssl.level=SEVERE",
                        "io.opentelemetry.level=WARNING",
                        "org.glassfish.level=WARNING",
                        "fish.payara.level=WARNING",
                        // Says when its start is over.
                        "PayaraMicro.level=INFO",
                        "com.hazelcast.level=WARNING",
                        "org.hibernate.validator.level=WARNING",
                        "org.eclipse.persistence.level=WARNING");
        return Files.write(run.resolve("logging.properties"), lines);
    }
}
