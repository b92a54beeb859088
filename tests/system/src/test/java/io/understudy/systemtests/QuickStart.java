package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.lab.Wires;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;

/** A RADIUS pair that docs/install/quick-start.md has made of two booted hosts. */
final class QuickStart {

    private static final String DATABASE =
            "jdbc:postgresql://10.77.0.100:5432/radius?connectTimeout=1&socketTimeout=2";

    private final BareHosts hosts;
    private final GuidePair pair;
    private final List<String> typed = new ArrayList<>();

    private QuickStart(BareHosts hosts) {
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
            pair.awaitOutput(host, line, "Received Access-Accept .* from 10.77.0.100:");
        } else if (line.contains(" clients add ")) {
            hosts.type(host, "echo 'its secret' | " + line);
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

    GuidePair pair() {
        return pair;
    }

    /** Starts writing to the RADIUS database through the virtual IP address. */
    WriteLoad startWriting() {
        String password =
                hosts.type(
                        Layout.ALPHA, "cat /var/lib/understudy/databases/radius/radius/password");
        return new WriteLoad(
                hosts, () -> DriverManager.getConnection(DATABASE, "radius", password));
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
