package io.understudy.node.protect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shipped profiles, a site's own, and two applications in one instance. */
class ProfilesTest {

    private static final Path SHIPPED = Path.of("../../config/profiles");

    @TempDir Path own;

    @Test
    void everyShippedProfileIsValidAlsoAsWindowsSavesIt() throws IOException {
        Map<String, Path> all = new Profiles(List.of(SHIPPED)).list();
        assertEquals(Set.of("cacti", "kea", "mediawiki", "nginx", "zabbix"), all.keySet());
        for (Path file : all.values()) {
            for (Charset charset : List.of(UTF_8, StandardCharsets.UTF_16LE)) {
                Path saved =
                        Files.writeString(
                                own.resolve(file.getFileName()),
                                "\ufeff" + Files.readString(file).replace("\n", "\r\n"),
                                charset);
                assertEquals(Profiles.read(file), Profiles.read(saved));
            }
        }
        assertEquals(own, new Profiles(List.of(own, SHIPPED)).list().get("kea").getParent());
    }

    @Test
    void aMistakeIsRefusedWithFileAndKey() throws IOException {
        for (String line :
                List.of("jobs: [report.service]", "compare: [etc]", "servces: []", "name: x")) {
            Path file =
                    Files.writeString(
                            own.resolve("shop.yaml"),
                            "services: [{name: a, kind: systemd, unit: a.service}]\n" + line);
            String error = assertThrows(IOException.class, () -> Profiles.read(file)).getMessage();
            assertTrue(error.contains("shop.yaml") && error.contains(line.split(":", 2)[0]), error);
        }
    }

    @Test
    void aSharedUnitAndDatabaseAreListedOnceAndBothProbesStay() throws IOException {
        Draft cacti = new Draft();
        cacti.instance.setAll(Profiles.instanceKeys(Profiles.read(SHIPPED.resolve("cacti.yaml"))));
        ObjectNode both =
                cacti.addedTo(
                        Profiles.instanceKeys(Profiles.read(SHIPPED.resolve("mediawiki.yaml")))
                                .put("name", "web")
                                .put("home", "beta"),
                        "cacti");
        GroupConfiguration group =
                GroupFile.read(
                                GroupTrees.plain(
                                        GroupTrees.with(
                                                GroupTrees.newGroup("campus", "alpha", "beta"),
                                                both)),
                                ValidationContext.unknown())
                        .orThrow()
                        .get(0);
        assertEquals(
                List.of("apache2.service", "mediawiki-jobrunner.service"),
                group.instances().get(0).units());
        assertEquals(
                List.of("pageid", "login_username"),
                GroupTrees.of(group).findValuesAsText("expect"));
        assertEquals(1, group.instances().get(0).databases().size());
        assertEquals(both, cacti.addedTo(both, "cacti"));
    }
}
