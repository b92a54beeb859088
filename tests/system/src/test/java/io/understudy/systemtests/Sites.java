package io.understudy.systemtests;

import static io.understudy.systemtests.BareHosts.CLIENT;
import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static io.understudy.systemtests.Layout.WITNESS;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.understudy.systemtests.lab.Tool;
import io.understudy.systemtests.lab.Wires;
import io.understudy.testsupport.Timing;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Assumptions;

/**
 * Hosts at three sites with a BIRD router and a BIND name server, set up by
 * docs/install/subnets.md.
 */
final class Sites implements AutoCloseable {

    static final String PAGE = "install/subnets.md";
    static final String ROUTED = "10.77.100.10";

    private static final String ROUTER =
            """
            router id 10.77.0.254;
            protocol device { }
            protocol kernel { ipv4 { export all; }; }
            template bgp node {
              local as 65000; passive; error wait time 1, 2;
              ipv4 { import where net ~ [ 10.77.100.0/24{32,32} ]; export none; };
            }
            protocol bgp alpha from node { neighbor 10.77.1.1 as 65001; }
            protocol bgp beta from node { neighbor 10.77.2.1 as 65001; }
            """;

    private static final String NAME_SERVER =
            """
            cat > /var/lib/bind/example.org <<'END'
            $TTL 60
            @ SOA ns admin 1 60 60 600 10
            @ NS ns
            ns A 10.77.0.4
            END
            cat > /etc/bind/named.conf <<'END'
            options { directory "/var/cache/bind"; recursion no; dnssec-validation no; notify no; };
            %s
            END
            mkdir -p /run/named
            chown bind /run/named
            systemctl restart named
            """;

    private final BareHosts hosts;
    private final GuidePair pair;
    private Process router;

    private Sites(BareHosts hosts) {
        this.hosts = hosts;
        this.pair = GuidePair.on(hosts);
    }

    /** Makes the hosts and installs the packages. */
    static Sites make(Duration roundTrip) throws IOException, InterruptedException {
        BareHosts.obstacle().ifPresent(Assumptions::abort);
        for (String tool : List.of("bird", "vtysh", "named", "nsupdate", "wirefilter")) {
            Assumptions.assumeTrue(Tool.exists(tool), tool + " is missing");
        }
        Sites sites = new Sites(BareHosts.makeSites(roundTrip));
        try {
            sites.install();
            return sites;
        } catch (IOException | RuntimeException | AssertionError e) {
            sites.close();
            throw e;
        }
    }

    private void install() throws IOException, InterruptedException {
        Path configuration = Files.writeString(hosts.directory().resolve("bird.conf"), ROUTER);
        List<String> command =
                List.of("bird", "-f", "-c", configuration.toString(), "-s", socket());
        router =
                new ProcessBuilder(hosts.lab().place(Wires.GATEWAY).command(command))
                        .redirectErrorStream(true)
                        .redirectOutput(hosts.directory().resolve("bird.log").toFile())
                        .start();
        for (String host : List.of(ALPHA, BETA, WITNESS)) {
            hosts.download(host, BuiltPackages.debs());
        }
        BareHosts.follow(
                hosts.guide(),
                (host, lines) -> {
                    if (lines.startsWith("apt install ")) {
                        hosts.type(host, lines);
                    }
                });
        hosts.restoreUnit(ALPHA, "bird.service");
        hosts.restoreUnit(BETA, "frr.service");
        hosts.restoreUnit(CLIENT, "named.service");
    }

    private String socket() {
        return hosts.directory().resolve("bird.ctl").toString();
    }

    BareHosts hosts() {
        return hosts;
    }

    GuidePair pair() {
        return pair;
    }

    /** Gives a command to the router's BIRD. */
    String router(String command) {
        return Tool.run("birdc -s " + socket() + " " + command);
    }

    void acceptFromAlpha(boolean accept) throws IOException {
        Files.writeString(
                hosts.directory().resolve("bird.conf"),
                accept
                        ? ROUTER
                        : ROUTER.replace("import where", "import where proto != \"alpha\" &&"));
        router("configure");
        awaitSessions();
    }

    void onRouter(String command) {
        Tool.run("", hosts.lab().place(Wires.GATEWAY).command(List.of(command.split(" ", -1))));
    }

    /** Records how long after {@code began} the routed address answered again. */
    void recordRoutedOutage(String after, long began) throws IOException {
        hosts.lab()
                .asClient(
                        () -> {
                            Await.until(
                                    "the routed address answers", BareHosts.LIMIT, Sites::answers);
                            return null;
                        });
        Timing.recordSince(
                "no connection to the routed address after " + after,
                began,
                Duration.ofSeconds(11));
    }

    private static boolean answers() {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(ROUTED, 8000), 200);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Types the section on routed addresses, waiting where it says so. Ends with beta active. */
    void followRoutedAddress() throws IOException {
        pair.follow(
                PAGE,
                "Routed address",
                (host, lines) -> {
                    if (lines.contains("understudy config apply")) {
                        awaitSessions();
                    } else if (lines.contains("understudy switchover")) {
                        awaitReady(ALPHA);
                    }
                    hosts.type(host, lines);
                });
        awaitReady(BETA);
    }

    void awaitSessions() {
        Await.until(
                "both BGP sessions",
                BareHosts.LIMIT,
                () -> router("show protocols"),
                () -> router("show protocols").split("Established", -1).length == 3);
        pair.awaitOutput(ALPHA, "birdc show protocols", "Established");
        pair.awaitOutput(BETA, "vtysh -c 'show bgp summary json'", "\"Established\"");
    }

    /** Types the section on DNS; the name server gets the configuration that it shows. */
    void followDnsRecord() throws IOException {
        String zone =
                Pattern.compile("(?s)```text\n(.*?)```")
                        .matcher(hosts.section(PAGE, "DNS record"))
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1);
        pair.follow(
                PAGE,
                "DNS record",
                (host, lines) -> {
                    hosts.type(host, lines);
                    if (host.equals(CLIENT)) {
                        hosts.type(CLIENT, NAME_SERVER.formatted(zone));
                    }
                });
    }

    /** Waits for the green status with this active node. */
    void awaitReady(String active) {
        pair.awaitOutput(
                active,
                "understudy status",
                active.equals(ALPHA)
                        ? "nms is active on alpha; standby beta is ready"
                        : "nms is active on beta; alpha is in sync and ready");
    }

    void awaitName(String node) {
        pair.awaitOutput(
                CLIENT,
                "dig +short @10.77.0.4 nms.example.org",
                "^" + Pattern.quote(Wires.siteAddress(node)) + "$");
    }

    /** Moves the instance and returns when the pair is ready again. */
    void moveTo(String node) {
        String move = node.equals(ALPHA) ? "failback" : "switchover";
        hosts.type(node, "understudy " + move + " nms --wait 2m");
        awaitReady(node);
    }

    /** Starts writing through the routed address. */
    WriteLoad startWriting() {
        String password = hosts.type(ALPHA, "cat /var/lib/understudy/databases/nms/nms/password");
        String url = "jdbc:postgresql://" + ROUTED + ":5432/nms?connectTimeout=1&socketTimeout=4";
        return new WriteLoad(hosts, () -> DriverManager.getConnection(url, "nms", password));
    }

    /** Returns the instance's epoch, which every change of the active node raises. */
    long epoch(String node) throws IOException {
        String status = hosts.type(node, "understudy status --json || true");
        return new JsonMapper().readTree(status).requiredAt("/groups/0/instances/0/epoch").asLong();
    }

    @Override
    public void close() throws IOException {
        try {
            if (router != null) {
                router.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        hosts.close();
    }
}
