package io.understudy.backup.transfer;

import static io.understudy.backup.set.SetSamples.DATABASE;
import static io.understudy.backup.set.SetSamples.IMC;
import static io.understudy.backup.set.SetSamples.id;
import static io.understudy.backup.set.SetSamples.origin;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.understudy.backup.set.Block;
import io.understudy.backup.set.Manifest;
import io.understudy.backup.set.SetBlocks;
import io.understudy.backup.set.SetFolder;
import io.understudy.backup.set.SetId;
import io.understudy.backup.set.SetOrigin;
import io.understudy.backup.set.SetSamples;
import io.understudy.backup.transfer.TransferException.Kind;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.peer.Secret;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.config.node.NodeConfiguration.Role;
import io.understudy.core.node.NodeName;
import io.understudy.core.testing.Configured;
import io.understudy.testsupport.FreePorts;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Two members, alpha with a set and beta that takes in those of alpha. */
public final class TransferFixture implements AutoCloseable, Acceptance {

    static final NodeName ALPHA = NodeName.of("alpha");
    static final NodeName BETA = NodeName.of("beta");
    private static final String ADDRESS = "127.0.0.1";
    private static final Secret SECRET =
            Secret.of("a secret that only this fixture's members know".getBytes(US_ASCII));
    static final Duration SOON = Duration.ofSeconds(20);

    final Path root;
    public final SetFolder sent;
    public final SetFolder received;
    final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    private final Map<Integer, PeerClient> members = new HashMap<>();
    private PeerServer server;
    private SetArrivals arrivals;
    private int port;

    public TransferFixture(Path root) throws IOException {
        this.root = root;
        this.sent = SetSamples.folder(root.resolve("sent"), Optional.empty());
        this.received = SetSamples.folder(root.resolve("received"), Optional.empty());
        serve();
    }

    /** Returns the node file of a member whose peers listen at {@code peerPort}. */
    private static NodeConfiguration node(NodeName name, int peerPort) {
        return Configured.node(
                name,
                name.equals(ALPHA) ? Role.PRIMARY : Role.SECONDARY,
                ADDRESS,
                Optional.empty(),
                "campus",
                List.of(new Member(ALPHA, ADDRESS), new Member(BETA, ADDRESS)),
                peerPort - 1,
                "secret",
                0,
                0,
                "unused");
    }

    /** Returns what sends to beta by {@code to}, be it a relay's port. */
    PeerClient client(int to) {
        return members.computeIfAbsent(to, port -> new PeerClient(node(ALPHA, port), SECRET, ""));
    }

    /** Is beta in a process of its own, until that is killed. Says its port in a file. */
    public static void main(String[] arguments) throws Exception {
        Path root = Path.of(arguments[0]);
        try (TransferFixture nodes = new TransferFixture(root)) {
            nodes.received.sweep("");
            Path said = root.resolve("port.new");
            Files.writeString(said, Integer.toString(nodes.port()));
            Files.move(said, root.resolve("port"), StandardCopyOption.ATOMIC_MOVE);
            // Ends with its parent, should that forget it.
            while (System.in.read() >= 0) {
                nodes.heard.clear();
            }
        }
    }

    /** Begins beta, again if it ran. */
    int serve() throws IOException {
        if (server != null) {
            arrivals.close();
            server.close();
        }
        port = FreePorts.next();
        server = new PeerServer(node(BETA, port), SECRET, "");
        arrivals = new SetArrivals(server, this);
        server.start();
        return port;
    }

    public int port() {
        return port;
    }

    @Override
    public SetFolder accept(NodeName from, SetId id, SetOrigin origin) throws TransferException {
        if (!from.equals(ALPHA) || !origin.database().equals(DATABASE)) {
            throw new TransferException(
                    Kind.REFUSED,
                    Phrase.plain(origin.database() + " is not restored here."),
                    Phrase.plain("Configure it."));
        }
        return received;
    }

    @Override
    public void arriving(NodeName from, SetId id, SetOrigin origin) {
        heard.add("arriving " + id + " from " + from);
    }

    @Override
    public void complete(NodeName from, Manifest manifest) {
        heard.add("complete " + manifest.id() + " from " + from);
    }

    public Transfer begin(int to, Optional<Integer> megabits) throws IOException {
        return Transfer.begin(
                client(to), BETA, id(1), origin(), 1 << 20, megabits, System::nanoTime);
    }

    /** Sends what is missing of the set and returns its blocks' bytes. */
    long send(int port) throws IOException {
        try (Transfer transfer = begin(port, Optional.empty());
                SetBlocks blocks = sent.blocks(IMC, DATABASE, id(1), transfer.alreadyThere())) {
            long bytes = 0;
            Optional<Block> next = blocks.next(SOON);
            while (next.isPresent()) {
                transfer.send(next.get());
                bytes += next.get().entry().stored();
                next = blocks.next(SOON);
            }
            transfer.finish(blocks.sealed());
            return bytes;
        }
    }

    @Override
    public void close() {
        members.values().forEach(PeerClient::close);
        arrivals.close();
        server.close();
    }
}
