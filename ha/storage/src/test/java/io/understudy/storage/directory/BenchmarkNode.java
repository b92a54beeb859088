package io.understudy.storage.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.lease.Epoch;
import io.understudy.core.node.NodeName;
import io.understudy.core.testing.Configured;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A node's file replication as a process, over the members' TLS. It syncs for each line of input.
 */
final class BenchmarkNode {

    private BenchmarkNode() {}

    /** Takes the data directory, whose name is the node's, and the cluster port. Alpha sends. */
    public static void main(String[] arguments) throws Exception {
        Path data = Path.of(arguments[0]);
        boolean sends = data.endsWith("alpha");
        List<Member> members =
                List.of(
                        new Member(NodeName.of("alpha"), "127.0.0.1"),
                        new Member(NodeName.of("beta"), "127.0.0.2"));
        Member self = members.get(sends ? 0 : 1);
        NodeConfiguration node =
                Configured.node(
                        self.name(),
                        sends ? NodeConfiguration.Role.PRIMARY : NodeConfiguration.Role.SECONDARY,
                        self.address(),
                        Optional.empty(),
                        "campus",
                        members,
                        Integer.parseInt(arguments[1]),
                        "secret",
                        0,
                        0,
                        data.toString());
        Secret secret = Secret.of("a secret that only this benchmark knows".getBytes(UTF_8));
        try (PeerServer server = new PeerServer(node, secret, "");
                PeerClient client = new PeerClient(node, secret, "")) {
            FileReplication replication =
                    new FileReplication(
                            data,
                            client,
                            (instance, directory) -> {},
                            Clock.systemUTC(),
                            System::nanoTime);
            ReplicatedFiles files =
                    replication.forInstance(
                            InstanceName.of("web"), () -> Optional.of(members.get(1).name()));
            files.configure(
                    List.of(new DirectoryConfiguration("site", Duration.ofSeconds(30), List.of())));
            replication.serve(server, any -> Optional.of(files));
            server.start();
            if (sends) {
                files.serve(new Epoch(1));
            } else {
                files.follow(new Epoch(1));
            }
            System.out.println("ready");
            while (System.in.read() >= 0) {
                while (!files.flush(Duration.ofMinutes(10))) {
                    Thread.sleep(10);
                }
                System.out.println("synced");
            }
        }
    }
}
