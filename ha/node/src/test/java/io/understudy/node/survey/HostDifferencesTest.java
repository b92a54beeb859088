package io.understudy.node.survey;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two hosts' hashes and packages. */
class HostDifferencesTest {

    @TempDir Path etc;

    private HostSurvey survey(String version) throws IOException {
        FileHashes hashes = new FileHashes(List.of(etc.resolve("replicated")));
        assertTrue(hashes.add(etc));
        return new HostSurvey(
                List.of(), List.of(), Map.of("apache2", version), hashes.result(), List.of(), 0);
    }

    @Test
    void eachDifferenceHasItsCommandAndLeftoversAreIgnored() throws IOException {
        HostDifferences hosts = new HostDifferences("alpha", "10.77.0.1", "beta");
        Files.writeString(etc.resolve("site.conf"), "deny");
        HostSurvey active = survey("2.4");
        for (String name : List.of("site.conf~", "site.conf.dpkg-old", "replicated")) {
            Files.writeString(etc.resolve(name), "x");
        }
        assertEquals(Optional.empty(), hosts.between("web", active, survey("2.4")));

        Files.writeString(etc.resolve("site.conf"), "open");
        Files.writeString(etc.resolve("extra"), "");
        String next = hosts.between("web", active, survey("2.5")).orElseThrow().next().toString();
        for (String part :
                List.of(
                        "on alpha, run '" + Packages.installCommand("apache2", "2.5"),
                        "rm " + etc + "/extra",
                        "10.77.0.1:" + etc + "/site.conf")) {
            assertTrue(next.contains(part), next);
        }
    }
}
