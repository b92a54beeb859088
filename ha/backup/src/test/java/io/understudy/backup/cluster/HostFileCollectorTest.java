package io.understudy.backup.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.backup.archive.BackupManifest;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.membership.MembershipPhase;
import io.understudy.core.membership.MembershipRecord;
import io.understudy.core.node.NodeName;
import io.understudy.node.access.NodeAccess;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HostFileCollectorTest {

    private static final NodeConfiguration PAIR =
            NodeFile.read(
                            Map.of(
                                    "node.name", "alpha",
                                    "node.role", "primary",
                                    "node.address", "192.0.2.1",
                                    "cluster.name", "campus",
                                    "cluster.members", "alpha@192.0.2.1,beta@192.0.2.2",
                                    "cluster.casting-vote", "share",
                                    "cluster.share", "/srv/share",
                                    "cluster.secret-file", "secret"))
                    .orThrow();

    @TempDir Path data;

    @ParameterizedTest
    @EnumSource(MembershipPhase.class)
    void theSavedNodeFileIsValidWhileAWitnessComesOrGoes(MembershipPhase phase) {
        MembershipRecord membership =
                new MembershipRecord(
                        1,
                        phase,
                        PAIR.voters(),
                        new NodeConfiguration.Member(NodeName.of("witness"), "192.0.2.3"),
                        Map.of(),
                        0);
        Map<String, Object> answers =
                Map.of(
                        "node",
                        membership.applyTo(PAIR).orThrow(),
                        "data",
                        data,
                        "groups",
                        List.of());
        NodeAccess node =
                (NodeAccess)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {NodeAccess.class},
                                (proxy, method, arguments) -> answers.get(method.getName()));

        BackupManifest.Host saved =
                new HostFileCollector(node)
                        .collect(data.resolve("node.properties"), data.resolve("secret"));

        NodeConfiguration restored = NodeFile.read(saved.properties()).orThrow();
        assertEquals(phase.witnessVotes() ? 3 : 2, restored.members().size());
    }
}
