package io.understudy.node.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.change.ChangeEffect;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.service.BundledCommand;
import java.util.List;
import org.junit.jupiter.api.Test;

class EnabledServicesTest {

    private static final String OLD =
            """
            group: campus
            nodes: [alpha, beta]
            instances:
            - name: nms
              databases: [{name: nms, engine: postgresql}]
              services:
              - {name: web, kind: process, start: [web]}
            """;

    private static final String BACKED_UP = OLD.replace("postgresql", "postgresql, copies: true");

    private static String enabled(String name) {
        return "  - {name: %s, kind: process, runs: both, start: %s}\n"
                .formatted(name, BundledCommand.of(name));
    }

    private static List<GroupConfiguration> groups(String text) {
        return YamlDocument.groups(text, ValidationContext.unknown()).orThrow();
    }

    private static EnabledServices.Result keep(String current, String file)
            throws InvalidConfigurationException {
        return EnabledServices.keep(groups(current), groups(file), ValidationContext.unknown());
    }

    private static List<String> differences(String current, String file)
            throws InvalidConfigurationException {
        return Configurations.differences(groups(current), keep(current, file).groups());
    }

    @Test
    void olderFileChangesOnlyItsOwnKeys() throws Exception {
        String current =
                BACKED_UP
                        + enabled("radius")
                        + enabled("devices")
                        + "  copies: {keep: 30}\n  addresses: [10.0.0.9/24]\n";
        assertEquals(
                List.of("~ campus.failover: automatic -> manual"),
                differences(current, OLD + "failover: manual"));
        assertEquals(
                List.of("understudy service disable radius", "understudy service disable devices"),
                keep(current, OLD).notices().stream()
                        .map(notice -> notice.text().replaceFirst(".*: ", ""))
                        .toList());
    }

    @Test
    void presenceKeepsBothHomesItsUploadsAndItsStartLimit() throws Exception {
        String current =
                OLD
                        + """
            - name: chat-a
              home: alpha
              addresses: [10.0.0.8/24]
              databases: [{name: chat, engine: postgresql, port: 5433, copies: true}]
              files: [{path: presence-uploads}]
              services:
            """
                        + enabled("presence")
                        + """
              - {name: users, kind: users, after: []}
            - name: chat-b
              home: beta
              addresses: [10.0.0.9/24]
              services: [{name: users, kind: users, after: []}]
            assignment: balanced
            timers: {start-limit: 2m}
            """;
        assertEquals(List.of(), differences(current, OLD));
    }

    @Test
    void furtherPresenceGroupIsKeptAlthoughTheFileListsTheServiceInTheFirst() throws Exception {
        String first = OLD + enabled("presence");
        String further = "---\ngroup: branch\nnodes: [gamma, delta]\ninstances:\n- name: chat-c\n";
        String current =
                first
                        + further
                        + "  services:\n"
                        + enabled("presence")
                        + "  - {name: users, kind: users}\n";
        assertEquals(List.of(), differences(current, first + further));
    }

    @Test
    void fileThatListsTheServiceIsAppliedAsWrittenAndReportsTheEndOfBackups() throws Exception {
        String current = BACKED_UP + enabled("radius");
        String file = OLD + enabled("radius").replace("radius.properties", "other.properties");
        assertEquals(new EnabledServices.Result(groups(file), List.of()), keep(current, file));
        assertTrue(
                ChangeEffect.of(groups(current), groups(file))
                        .contains(new ChangeEffect(ChangeEffect.Kind.BACKUP_ENDS, "nms", "nms")));
    }

    @Test
    void serviceThatAFileAddedIsRemovedByAFile() throws Exception {
        String current = OLD + enabled("radius").replace("service-settings", "/etc");
        assertEquals(groups(OLD), keep(current, OLD).groups());
    }

    @Test
    void fileThatReusesTheDatabasePortIsRefused() {
        InvalidConfigurationException refusal =
                assertThrows(
                        InvalidConfigurationException.class,
                        () -> keep(OLD + enabled("devices"), OLD.replace("nms", "erp")));
        assertTrue(refusal.getMessage().contains("it omits (devices)"), refusal::getMessage);
    }
}
