package io.understudy.ejb.services;

import static io.understudy.ejb.services.ServiceType.DEVICES;
import static io.understudy.ejb.services.ServiceType.LICENCES;
import static io.understudy.ejb.services.ServiceType.PRESENCE;
import static io.understudy.ejb.services.ServiceType.RADIUS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.service.ServiceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.ejb.services.GroupLayout.Deployment;
import io.understudy.ejb.services.PlacementRules.Choice;
import io.understudy.ejb.services.ServiceManagement.EnableRequest;
import io.understudy.ejb.services.ServiceRepository.Snapshot;
import io.understudy.node.face.InvalidConfigurationException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Each edited group is read back by the parser of group files. */
class PlacementTest {

    private static final String NETWORK = "10.77.0";
    private static final String ADDRESS = "10.77.0.100/24";
    private static final String SITE =
            """
            group: site
            description: The site's own
            nodes: [alpha, beta]
            timers: { lease: 3s }
            instances:
              - name: nms
                addresses: ["10.77.0.100/24"]
                services: [{ name: web, kind: process, start: [web], restarts: 7 }]
            """;
    private static final String DATABASE = "    databases: [{ name: nms, engine: postgresql }]\n";

    private final Map<String, StoredService> stored = new HashMap<>();
    private GroupLayout layout = Sites.layout(NETWORK, "");

    @Test
    void aNewPairGetsGroupInstanceDatabaseAndBackup() throws Exception {
        enable(RADIUS, null, ADDRESS);

        InstanceConfiguration radius = instance("radius");
        assertEquals(List.of(ADDRESS), radius.addresses());
        assertEquals(5440, radius.databases().get(0).port());
        assertEquals("radius", radius.copies().orElseThrow().databases().get(0).name());
        assertTrue(layout.find(RADIUS).orElseThrow().managed());
        assertFalse(enable(RADIUS, null, ADDRESS), "a second run changes nothing");
    }

    @Test
    void aNewPairNeedsAnAddressExceptForDevices() throws Exception {
        assertRefused("needs a virtual IP address", () -> enable(RADIUS, null));
        assertRefused("10.77.0.100, which is not", () -> enable(RADIUS, null, "10.77.0.100"));
        assertRefused("only letters", () -> enable(RADIUS, "a b", ADDRESS));

        enable(DEVICES, null);
        enable(RADIUS, null, ADDRESS);

        assertEquals(List.of("devices", "radius"), services("devices"));
        assertEquals(List.of(ADDRESS), instance("devices").addresses());
    }

    @Test
    void radiusBesideDevicesWithoutAnAddressNeedsOne() throws Exception {
        enable(DEVICES, null);

        assertRefused("needs a virtual IP address", () -> enable(RADIUS, null));
    }

    @Test
    void anExistingInstanceKeepsEverythingThatItHad() throws Exception {
        layout = Sites.layout(NETWORK, SITE + DATABASE);
        GroupConfiguration before = layout.groups().get(0);

        enable(RADIUS, null);

        GroupConfiguration after = layout.groups().get(0);
        assertEquals(before, after.on(before.nodes(), before.instances()));
        assertEquals(
                before.instances().get(0).services().get(0), instance("nms").services().get(0));
        assertEquals(before.instances().get(0).databases(), instance("nms").databases());
        assertEquals(List.of("web", "radius"), services("nms"));
        assertRefused("already enabled on instance nms", () -> enable(RADIUS, "other"));
        assertRefused(
                "already enabled on instance nms", () -> enable(RADIUS, null, "10.77.0.9/24"));
    }

    @Test
    void anInstanceWithoutADatabaseGetsASecondInstanceBesideIt() throws Exception {
        layout = Sites.layout(NETWORK, SITE);
        InstanceConfiguration before = instance("nms");

        enable(RADIUS, null);
        enable(DEVICES, null);

        assertEquals(before, instance("nms"));
        assertEquals(List.of("radius", "devices"), services("radius"));
        assertFalse(enable(RADIUS, "nms", ADDRESS));
    }

    @Test
    void presenceDoesNotChooseTheDatabaseOfTheSite() {
        layout = Sites.layout(NETWORK, SITE + DATABASE);

        assertRefused("needs a virtual IP address", () -> enable(PRESENCE, null));
    }

    @Test
    void presenceWithTwoAddressesHasAHomeOnEachNode() throws Exception {
        layout = Sites.layout(NETWORK, SITE + DATABASE);
        String[] addresses = {"10.77.0.101/24", "10.77.0.102/24", "fd00::101/64"};

        enable(PRESENCE, null, addresses);

        GroupConfiguration group = layout.groups().get(0);
        assertEquals(GroupConfiguration.Assignment.BALANCED, group.assignment());
        assertEquals(Duration.ofMinutes(2), group.timers().startLimit());
        assertEquals(Duration.ofSeconds(3), group.timers().lease());
        assertEquals(List.of("10.77.0.101/24", "fd00::101/64"), instance("chat-a").addresses());
        assertEquals(NodeName.of("beta"), instance("chat-b").home());
        assertEquals(List.of("presence", "users"), services("chat-a"));
        assertEquals(
                List.of("presence-uploads"),
                group.instances().stream()
                        .flatMap(one -> one.files().stream())
                        .map(one -> one.path())
                        .toList());
        assertFalse(enable(PRESENCE, null, addresses));

        disable(PRESENCE);
        assertEquals(List.of(), services("chat-b"));
        enable(PRESENCE, null);
        assertEquals(group, layout.groups().get(0));
    }

    @Test
    void aServiceFromAPropertiesFileIsRecognisedAndRestored() throws Exception {
        layout =
                Sites.layout(
                        NETWORK,
                        """
                        group: site
                        nodes: [alpha, beta]
                        instances:
                          - name: nms
                            services:
                              - name: own-name
                                kind: process
                                runs: both
                                start: [/opt/understudy/bin/understudy, licences, --config, /etc/l]
                        """
                                + DATABASE);
        List<GroupConfiguration> before = layout.groups();
        assertFalse(layout.find(LICENCES).orElseThrow().managed());

        disable(LICENCES);
        assertEquals(Optional.empty(), layout.find(LICENCES));
        enable(LICENCES, null);

        assertEquals(before, layout.groups());
    }

    /** Returns whether the group was changed. */
    private boolean enable(ServiceType type, String instance, String... addresses)
            throws InvalidConfigurationException {
        Choice choice =
                new PlacementRules(type, layout, new Snapshot(Optional.empty(), stored))
                        .choose(new EnableRequest(instance, List.of(addresses), null, null, null));
        GroupEditor editor =
                layout.groups().isEmpty()
                        ? new GroupEditor(
                                "campus", List.of(NodeName.of("alpha"), NodeName.of("beta")))
                        : new GroupEditor(layout.groups().get(0));
        StoredService service = stored.getOrDefault(type.id(), StoredService.NONE);
        editor.add(type, choice, service.external(), 5440);
        stored.put(type.id(), service.at(choice.placement()));
        layout = Sites.layout(NETWORK, editor.text());
        return !editor.changes().isEmpty();
    }

    private void disable(ServiceType type) {
        Deployment found = layout.find(type).orElseThrow();
        GroupEditor editor = new GroupEditor(found.group());
        Map<String, Object> entry =
                editor.remove(type, found.instance().name().value(), found.service().name());
        StoredService service = stored.getOrDefault(type.id(), StoredService.NONE);
        stored.put(
                type.id(),
                service.at(layout.placementOf(type, found, service))
                        .withExternal(found.managed() ? null : entry));
        layout = Sites.layout(NETWORK, editor.text());
    }

    private InstanceConfiguration instance(String name) {
        return layout.instance(name).orElseThrow();
    }

    private List<String> services(String instance) {
        return instance(instance).services().stream().map(ServiceConfiguration::name).toList();
    }

    private static void assertRefused(String cause, Executable change) {
        String message = assertThrows(InvalidConfigurationException.class, change).getMessage();
        assertTrue(message.contains(cause), message);
    }
}
