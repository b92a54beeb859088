package io.understudy.node.protect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.text.Phrase;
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
        assertEquals(
                Set.of(
                        "bind cacti kea mail mediawiki mosquitto nginx openldap openvpn redis samba zabbix"
                                .split(" ")),
                all.keySet());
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
                List.of(
                        "jobs: [report.service]",
                        "compare: [etc]",
                        "servces: []",
                        "name: x",
                        "requires: [{in: /etc}]")) {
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

    @Test
    void aRequiredSettingAppliesAlsoIfTheUnitIsNamedWithoutItsProfile() throws IOException {
        Path settings = own.resolve("broker.conf");
        Files.writeString(
                own.resolve("broker.yaml"),
                "services: [{name: a, kind: systemd, unit: a.service}]\nrequires: [{in: %s, setting: save, value: '[1-9]', fix: edit}]"
                        .formatted(settings));
        Profiles profiles = new Profiles(List.of(own));

        for (String text : List.of("# save 5", "save 1800", "save 5\nsave = 0")) {
            Files.writeString(settings, text);
            assertEquals(
                    1,
                    profiles.requirements(GroupTrees.object(), List.of("a.service")).size(),
                    text);
        }
        assertEquals(List.of(), profiles.requirements(GroupTrees.object(), List.of("b.service")));
        Files.writeString(settings, "\ufeffsave = \"5\" # seconds\r\n");
        assertEquals(List.of(), profiles.requirements(GroupTrees.object(), List.of("a.service")));
    }

    @Test
    void aLocalPathInsideAReplicatedOneIsExcludedAndTheSavedPlanIsAProfile() throws IOException {
        Phrase reason = Phrase.of("protect.by-user");
        Draft draft = new Draft();
        draft.addUnit("postfix@-.service", true, reason);
        draft.addPath("/var/www", reason);
        draft.addText("local", "/var/www/cache", reason);
        draft.knowsDatabase = true;
        ObjectNode instance =
                Profiles.instanceKeys(
                        Profiles.read(
                                "plan",
                                YamlDocument.write(GroupTrees.plain(draft.asProfile(List.of())))));

        draft.exclude(instance);

        assertEquals(
                "[{\"path\":\"/var/www\",\"exclude\":[\"/cache\"]}]",
                instance.path("files").toString());
        assertEquals("postfix", instance.at("/services/0/name").asText());
        assertTrue(instance.has("databases"));
    }
}
