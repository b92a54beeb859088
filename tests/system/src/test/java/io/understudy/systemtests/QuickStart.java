package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.lab.Lab;
import io.understudy.systemtests.lab.Wires;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A RADIUS pair that docs/install/quick-start.md has made of two booted hosts. */
final class QuickStart implements AutoCloseable {

    static final String APP_SERVER = "payara.micro.BootJar";

    private static final String DATABASE =
            "jdbc:postgresql://%s:5432/radius?connectTimeout=1&socketTimeout=2";

    private final BareHosts hosts;
    private final GuidePair pair;
    private final List<String> typed = new ArrayList<>();

    QuickStart(BareHosts hosts) {
        this.hosts = hosts;
        this.pair = GuidePair.on(hosts);
    }

    /** Types this release's quick start. */
    static QuickStart follow(BareHosts hosts) throws IOException, InterruptedException {
        return follow(hosts, BuiltPackages.checkout(), BuiltPackages.debs());
    }

    /** Types the quick start of the release in {@code checkout}, up to the accepted login. */
    static QuickStart follow(BareHosts hosts, Path checkout, List<Path> packages)
            throws IOException {
        QuickStart start = new QuickStart(hosts);
        Layout.NODES.forEach(node -> hosts.download(node, packages));
        BareHosts.follow(
                BareHosts.page(checkout, "install/quick-start.md"),
                (host, lines) -> lines.lines().forEach(line -> start.type(host, line)));
        assertTrue(
                start.typed.stream().anyMatch(line -> line.startsWith("radtest ")),
                start.typed::toString);
        return start;
    }

    private void type(String host, String line) {
        typed.add(line);
        if (line.startsWith("radtest ")) {
            // A new user takes effect within a second, which no person types faster than.
            // The previous release's manual has a shorter secret.
            pair.awaitOutput(
                    host,
                    line.replace("'its secret'", "'its long shared secret'"),
                    "Received Access-Accept .* from 10.77.0.100:");
        } else if (line.contains(" clients add ")) {
            hosts.type(host, "echo 'its long shared secret' | " + line);
        } else if (line.contains(" users add ")) {
            hosts.type(host, "echo 'her password' | " + line);
        } else {
            pair.typeSetup(host, line);
            if (line.contains(" join ")) {
                pair.awaitSetup();
            }
        }
    }

    /** Returns the commands that were typed, once for each host. */
    List<String> commands() {
        return List.copyOf(typed);
    }

    BareHosts hosts() {
        return hosts;
    }

    @Override
    public void close() throws IOException {
        hosts.close();
    }

    GuidePair pair() {
        return pair;
    }

    /** Starts writing to the RADIUS database through the virtual IP address. */
    WriteLoad startWriting() {
        return new WriteLoad(hosts, database(Lab.VIRTUAL_4));
    }

    /** Returns how to connect to the RADIUS database at an address. */
    IncreasingWriter.Connector database(String address) {
        String password = password();
        return () -> DriverManager.getConnection(DATABASE.formatted(address), "radius", password);
    }

    /** Returns the password of the RADIUS database. */
    String password() {
        return hosts.type(Layout.ALPHA, "cat /var/lib/understudy/databases/radius/radius/password");
    }

    /** Returns the number of a node's process whose command line has these words. */
    String process(String node, String words) {
        return hosts.type(node, "ps -eww -o pid,args")
                .lines()
                .map(String::strip)
                .filter(line -> line.contains(words))
                .map(line -> line.split(" ", 2)[0])
                .findFirst()
                .orElseThrow(() -> new AssertionError(node + " does not run " + words));
    }

    /**
     * Waits until alpha is active with a ready standby. A busy machine may have caused a failover.
     */
    void bringHome() {
        if (!awaitRedundancy().equals(Layout.ALPHA)) {
            hosts.type(Layout.ALPHA, "understudy failback radius --wait 60s");
            awaitRedundancy();
        }
    }

    /** Boots a third host, and makes it the witness by the manual's commands. */
    void addWitness(List<Path> packages) throws IOException {
        hosts.bootNewServer(Layout.WITNESS);
        hosts.download(Layout.WITNESS, packages);
        hosts.type(Layout.WITNESS, "apt install -y /tmp/understudy-witness_*.deb");
        hosts.type(Layout.ALPHA, "rm shown");
        CompletableFuture<Void> added =
                hosts.beginSetup(
                        Layout.ALPHA,
                        "understudy cluster witness add witness@" + Wires.address(Layout.WITNESS));
        pair.awaitOutput(Layout.ALPHA, "cat shown", "understudy join ");
        hosts.type(Layout.WITNESS, hosts.type(Layout.ALPHA, "grep -o 'understudy join .*' shown"));
        added.join();
        awaitRedundancy();
    }

    /**
     * Waits until the standby can take over and both nodes accept logins. Returns the active one.
     */
    String awaitRedundancy() {
        String active = pair.awaitRedundancy();
        Layout.NODES.forEach(
                node -> RadiusLogins.awaitAccepted(pair, "alice", Wires.address(node)));
        return active;
    }
}
