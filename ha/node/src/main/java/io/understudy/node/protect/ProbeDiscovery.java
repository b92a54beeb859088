package io.understudy.node.protect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.node.service.ServiceProber;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** Chooses the health check of a unit from the ports at which it listens. */
final class ProbeDiscovery {

    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Map<Integer, String> PRESETS =
            Map.of(25, "smtp", 53, "dns", 143, "imap", 389, "ldap", 1883, "mqtt", 6379, "redis");
    private static final Set<Integer> WEB_PORTS = Set.of(80, 8000, 8080);

    private ProbeDiscovery() {}

    /** Returns the first probe that expects an answer and gets one, or else a plain connection. */
    static Optional<ObjectNode> choose(SortedMap<Integer, String> listeners)
            throws InterruptedException {
        List<ObjectNode> answered = new ArrayList<>();
        List<ObjectNode> plain = new ArrayList<>();
        listeners.forEach(
                (port, address) -> {
                    String target = (address.isEmpty() ? "127.0.0.1" : address) + ":" + port;
                    if (address.isEmpty() || OpenResources.isLoopback(address)) {
                        plain.add(GroupTrees.object().put("tcp", target));
                        if (PRESETS.containsKey(port)) {
                            answered.add(
                                    GroupTrees.object()
                                            .put("tcp", target)
                                            .put("preset", PRESETS.get(port)));
                        } else if (WEB_PORTS.contains(port)) {
                            answered.add(GroupTrees.object().put("http", "http://" + target + "/"));
                        }
                    }
                });
        for (ObjectNode probe : answered) {
            if (failure(probe).isEmpty()) {
                return Optional.of(probe);
            }
        }
        return plain.stream().findFirst();
    }

    /** Runs a probe as a group file has it. An invalid one is reported with the group file. */
    static Optional<Phrase> failure(JsonNode probe) throws InterruptedException {
        ObjectNode group = GroupTrees.newGroup("check", "alpha", "beta");
        group.putArray("instances")
                .addObject()
                .put("name", "check")
                .putArray("services")
                .addObject()
                .put("name", "check")
                .put("kind", "probe")
                .set("probe", probe);
        List<GroupConfiguration> read =
                GroupFile.read(GroupTrees.plain(group), ValidationContext.unknown())
                        .value()
                        .orElse(List.of());
        return read.isEmpty()
                ? Optional.empty()
                : ServiceProber.failure(
                        read.get(0).instances().get(0).services().get(0).probe(), LIMIT);
    }
}
