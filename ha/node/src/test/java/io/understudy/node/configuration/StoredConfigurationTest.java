package io.understudy.node.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.cluster.configuration.ConfigurationVersion;
import io.understudy.cluster.configuration.Document;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredConfigurationTest {

    private static final String PAIR = "alpha@10.0.0.1,beta@10.0.0.2";

    private static String group(String timers) {
        return """
               group: campus
               nodes: [alpha, beta]
               timers: %s
               instances:
                 - { name: nms, addresses: ["10.0.0.100/24"] }
               """
                .formatted(timers);
    }

    private static List<GroupConfiguration> read(String stored, String members) {
        NodeConfiguration node =
                NodeFile.read(
                                Map.of(
                                        "node.name", "alpha",
                                        "node.role", "primary",
                                        "node.address", "10.0.0.1",
                                        "cluster.name", "campus",
                                        "cluster.secret-file", "secret",
                                        "cluster.members", members))
                        .orThrow();
        Document document =
                new Document(
                        new ConfigurationVersion(1, 1), "id", stored, "admin", node.name(), "");
        return Configurations.groups(StoredConfiguration.read(document, node).text());
    }

    private static Duration lease(List<GroupConfiguration> groups) {
        return groups.get(0).timers().lease();
    }

    @ParameterizedTest
    @CsvSource({"fast, 3000", "rapid, 3000", "'{ lease: 2s }', 2000", "wan, 10000"})
    void aPairKeepsTheLeaseThatFormat5GaveItThroughLaterChanges(String timers, long millis) {
        List<GroupConfiguration> upgraded = read(group(timers), PAIR);
        assertEquals(Duration.ofMillis(millis), lease(upgraded));
        assertEquals(upgraded, read(StoredConfiguration.write(upgraded), PAIR));
    }

    @Test
    void newGroupsAndThoseWithAWitnessHaveTheLeaseOfTheirProfile() {
        String stored = StoredConfiguration.write(Configurations.groups(group("fast")));
        assertEquals(Duration.ofSeconds(1), lease(read(stored, PAIR)));
        assertEquals(Duration.ofSeconds(1), lease(read(group("fast"), PAIR + ",third@10.0.0.3")));
    }
}
