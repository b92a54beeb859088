package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The role and the example inventory of config/ansible, run over SSH on fresh hosts. */
@Tag("system")
@Tag("slow")
@Order(19)
class AnsibleGuideIT {

    private static final String PLAY =
            "cd ansible; LC_ALL=C.UTF-8 ansible-playbook -i inventory.yml site.yml </dev/null";

    private static final Duration LIMIT = Duration.ofMinutes(10);

    @Test
    void ansibleLintAcceptsTheRole() throws Exception {
        BuiltPackages.succeed(
                "sh",
                "-ec",
                """
                copy=$(mktemp -d)
                trap 'rm -r "$copy"' EXIT
                cp -R config/ansible/. "$copy"
                cd "$copy"
                HOME=$copy LC_ALL=C.UTF-8 ansible-lint --offline site.yml
                """);
    }

    @Test
    @Timeout(value = 25, unit = TimeUnit.MINUTES)
    void theFirstRunServesRadiusAndTheSecondChangesNothing() throws Exception {
        assumeTrue(BareHosts.obstacle().isEmpty(), () -> BareHosts.obstacle().orElse(""));
        try (BareHosts hosts = BareHosts.make()) {
            hosts.typeAtHome(BareHosts.CLIENT, "cp -R config/ansible ~");
            for (Path file : BuiltPackages.debs()) {
                hosts.type(BareHosts.CLIENT, "ln -s '" + file + "' ansible/");
            }

            assertEquals(List.of(), unchangedHosts(hosts));
            hosts.type(
                    Layout.ALPHA,
                    """
                    echo between-us | understudy radius clients add 10.77.0.0/24 --short-secret
                    echo right | understudy radius users add alice
                    """);
            GuidePair.on(hosts)
                    .awaitOutput(
                            BareHosts.CLIENT,
                            "echo User-Name=alice,User-Password=right,Message-Authenticator=0x00"
                                    + " | radclient 10.77.0.100 auth between-us",
                            "Received Access-Accept");
            assertEquals(List.of("alpha", "beta", "witness"), unchangedHosts(hosts));

            hosts.type(Layout.WITNESS, "rm /etc/understudy/witness.properties");
            String refused = hosts.at(BareHosts.CLIENT).type(PLAY, LIMIT).output();
            assertTrue(refused.contains("Replace a lost host"), refused);
        }
    }

    /** Runs the play, and returns the hosts for which its recap shows no change. */
    private static List<String> unchangedHosts(BareHosts hosts) {
        Command play = hosts.at(BareHosts.CLIENT).type(PLAY, LIMIT);
        assertEquals(0, play.status(), play::output);
        return play.output()
                .lines()
                .filter(line -> line.matches("\\w+ +: ok=[1-9]\\d* +changed=0 .*"))
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }
}
