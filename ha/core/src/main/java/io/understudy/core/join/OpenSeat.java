package io.understudy.core.join;

import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.config.node.NodeConfiguration.Role;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.node.NodeName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A member that a cluster waits for.
 *
 * @param name of the member
 * @param role {@code primary}, {@code secondary} or {@code witness}
 * @param address by which its host is known
 * @param nodeFile the properties of its node file
 */
public record OpenSeat(String name, String role, String address, Map<String, String> nodeFile) {

    /** Keys that each host has of its own, if at all. */
    private static final Set<String> OF_ONE_HOST =
            Set.of("node.direct-address", "postgresql.directory");

    public OpenSeat {
        nodeFile = Map.copyOf(nodeFile);
    }

    /** Returns the seats of all other members of {@code self}'s cluster. */
    public static List<OpenSeat> besides(NodeConfiguration self) {
        return self.members().stream()
                .filter(m -> !m.name().equals(self.name()))
                .map(m -> seat(self, m))
                .toList();
    }

    /**
     * By custom the last of three or more members is the witness; each node is the other's backup.
     */
    private static OpenSeat seat(NodeConfiguration self, Member member) {
        NodeName last = self.members().get(self.members().size() - 1).name();
        Role role =
                self.members().size() > 2 && member.name().equals(last)
                        ? Role.WITNESS
                        : self.role() == Role.PRIMARY ? Role.SECONDARY : Role.PRIMARY;
        Map<String, String> file =
                new LinkedHashMap<>(NodeFile.toProperties(self.asWrittenFor(member.name())));
        file.keySet().removeAll(OF_ONE_HOST);
        file.put("node.name", member.name().value());
        file.put("node.role", role.name().toLowerCase(Locale.ROOT));
        file.put("node.address", member.address());
        file.put("cluster.secret-file", "secret");
        return new OpenSeat(
                member.name().value(),
                role.name().toLowerCase(Locale.ROOT),
                member.address(),
                file);
    }
}
