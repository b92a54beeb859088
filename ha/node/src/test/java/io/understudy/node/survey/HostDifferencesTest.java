package io.understudy.node.survey;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.host.packages.Packages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two hosts' hashes and packages. */
class HostDifferencesTest {

    @TempDir Path etc;

    private HostSurvey survey(String version) throws IOException {
        FileHashes hashes = new FileHashes(List.of(etc.resolve("replicated")), List.of());
        assertTrue(hashes.add(etc));
        return new HostSurvey(
                List.of(),
                List.of(),
                Map.of("apache2", version),
                hashes.result(),
                Map.of(),
                List.of(),
                0);
    }

    @Test
    void eachDifferenceHasItsCommandAndLeftoversAreIgnored() throws IOException {
        HostDifferences hosts = new HostDifferences("alpha", "10.77.0.1", "beta");
        Files.writeString(etc.resolve("site.conf"), "deny");
        HostSurvey active = survey("2.4");
        for (String name : List.of("site.conf~", "site.conf.dpkg-old", "replicated")) {
            Files.writeString(etc.resolve(name), "x");
        }
        assertEquals(List.of(), hosts.between(active, survey("2.4")));

        Files.writeString(etc.resolve("site.conf"), "open");
        Files.writeString(etc.resolve("extra"), "");
        String next =
                hosts.alarm("web", hosts.between(active, survey("2.5")))
                        .orElseThrow()
                        .next()
                        .toString();
        for (String part :
                List.of(
                        "on alpha, run '" + Packages.installCommand("apache2", "2.5"),
                        "rm " + etc + "/extra",
                        "10.77.0.1:" + etc + "/site.conf")) {
            assertTrue(next.contains(part), next);
        }
    }

    private HostSurvey accounts(String users, String passwords, String staff) throws IOException {
        Files.writeString(etc.resolve("passwd"), "daemon:x:1:1::/:/bin/false\n" + users);
        Files.writeString(etc.resolve("shadow"), passwords);
        Files.writeString(etc.resolve("group"), "staff:x:2000:" + staff + "\n");
        return new HostSurvey(
                List.of(),
                List.of(),
                Map.of(),
                Map.of(),
                HostAccounts.logins(etc, List.of("/home/ops")),
                List.of(),
                0);
    }

    @Test
    void aMissingAccountIsSeriousAndAnAdministratorsOwnIsLeftOut() throws IOException {
        String ann = "ann:x:1001:1001::/home/ann:/bin/sh\n";
        HostSurvey active =
                accounts(
                        ann
                                + "bo:x:1002:1002::/home/bo:/bin/sh\nops:x:1000:1000::/home/ops:/bin/sh\n",
                        "ann:secret:1:0\n",
                        "bo,ann,ops");
        HostSurvey standby =
                accounts(ann + "gone:x:1003:1003::/home/gone:/bin/sh\n", "ann:former:1:0\n", "ann");

        List<String> found =
                new HostDifferences("alpha", "10.77.0.1", "beta")
                        .between(active, standby).stream()
                                .map(one -> one.serious() + " " + one.fix().values().get(1))
                                .toList();

        assertEquals(
                List.of(
                        "false groupadd -f staff && gpasswd -M ann,bo staff",
                        "false usermod -p \"$(ssh 10.77.0.1 getent shadow ann | cut -d: -f2)\" ann",
                        "true useradd -p \"$(ssh 10.77.0.1 getent shadow bo | cut -d: -f2)\" bo",
                        "false userdel gone"),
                found);
        assertFalse(active.accounts().toString().contains("secret"));
    }
}
