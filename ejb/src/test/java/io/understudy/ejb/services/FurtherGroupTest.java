package io.understudy.ejb.services;

import static io.understudy.ejb.services.ServiceType.PRESENCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.ejb.services.ServiceManagement.EnableRequest;
import io.understudy.ejb.services.ServiceRepository.Snapshot;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.node.service.BundledCommand;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Adding a group to the chat domain. Each edited group is read back by the parser. */
class FurtherGroupTest {

    private static final List<NodeName> NODES =
            Stream.of("alpha", "beta", "gamma", "delta", "zeta").map(NodeName::of).toList();
    private static final String ADDRESSES = "10.78.0.103/24 10.78.0.104/24";

    private GroupLayout layout = Sites.layout("10.77.0", "");

    @BeforeEach
    void enableOnTheFirstGroup() {
        apply(
                """
                group: campus
                nodes: [alpha, beta]
                instances:
                  - name: chat-a
                    addresses: [10.77.0.101/24]
                    databases: [{name: chat, engine: postgresql}]
                    services:
                      - {name: presence, kind: process, runs: both, start: %s}
                      - {name: users, kind: users}
                ---
                group: lab
                nodes: [zeta]
                instances: [{name: erp, databases: [{name: erp, engine: postgresql}]}]
                """
                        .formatted(BundledCommand.of("presence")));
    }

    @Test
    void aNewPairGetsTwoHomesAndNoDatabase() throws Exception {
        assertTrue(enable("branch", "gamma delta", null, ADDRESSES));

        InstanceConfiguration first = layout.instance("chat-c").orElseThrow();
        assertEquals(
                List.of("presence", "users"),
                first.services().stream().map(ServiceConfiguration::name).toList());
        assertEquals(List.of("10.78.0.103/24"), first.addresses());
        assertFalse(first.hasReplicatedData());
        assertEquals(NodeName.of("delta"), layout.instance("chat-d").orElseThrow().home());
        assertEquals(NODES.subList(0, 4), layout.nodesOf(PRESENCE));
        assertFalse(
                enable("branch", "gamma delta", null, ADDRESSES), "a second run changes nothing");
        assertFalse(enable("branch", "", null, ""));
        assertThrows(
                InvalidConfigurationException.class,
                () -> enable("branch", "", null, "10.78.0.9/24"));
    }

    @Test
    void aGroupThatWasDisabledGetsItsHomesBack() throws Exception {
        enable("branch", "gamma delta", null, ADDRESSES);
        List<GroupConfiguration> before = layout.groups();
        for (String addresses : List.of("", ADDRESSES)) {
            GroupEditor editor = new GroupEditor(layout.groupOf("chat-c").orElseThrow());
            editor.remove(PRESENCE, "chat-c", "presence");
            apply(editor.text());
            assertEquals(NODES.subList(0, 2), layout.nodesOf(PRESENCE));

            enable("branch", "", null, addresses);

            assertEquals(before, layout.groups());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ''     | gamma delta      |        | 10.78.0.3/24   | group: is missing
                    a b    | gamma delta      |        | 10.78.0.3/24   | only letters
                    branch | ''               |        | 10.78.0.3/24   | one or two nodes
                    branch | gamma gamma      |        | 10.78.0.3/24   | one or two nodes
                    branch | gamma witness    |        | 10.78.0.3/24   | one or two nodes
                    branch | gamma delta zeta |        | 10.78.0.3/24   | one or two nodes
                    branch | gamma beta       |        | 10.78.0.3/24   | node beta, which already runs
                    branch | gamma delta      |        | ''             | needs a virtual IP address
                    branch | gamma delta      |        | 10.77.0.101/24 | chat-a is in group campus
                    lab    | gamma            |        | 10.78.0.3/24   | has the nodes zeta
                    lab    | ''               | erp    | 10.78.0.3/24   | erp, which has a database
                    """)
    void aWrongRequestIsRefusedWithItsCause(
            String group, String nodes, String instance, String addresses, String cause) {
        String message =
                assertThrows(
                                InvalidConfigurationException.class,
                                () -> enable(group, nodes, instance, addresses))
                        .getMessage();
        assertTrue(message.contains(cause), message);
    }

    /** Returns whether the group was changed. */
    private boolean enable(String group, String nodes, String instance, String addresses)
            throws InvalidConfigurationException {
        EnableRequest request =
                new EnableRequest(instance, words(addresses), null, group, words(nodes));
        NamedGroup named = NamedGroup.of(PRESENCE, request, layout, NODES).orElseThrow();
        PlacementRules rules =
                new PlacementRules(PRESENCE, layout, new Snapshot(Optional.empty(), Map.of()));
        GroupEditor editor = named.editor();
        editor.joinPresence(new FurtherGroupRules(rules, named).choose(request));
        apply(editor.text());
        return !editor.changes().isEmpty();
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
    }

    private void apply(String text) {
        List<GroupConfiguration> groups =
                YamlDocument.groups(text, ValidationContext.unknown()).orThrow();
        layout = new GroupLayout(layout.node(), GroupFile.merge(layout.groups(), groups));
    }
}
