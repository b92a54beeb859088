package io.understudy.node.protect;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.FileRecovery;
import io.understudy.node.face.RefusedException;
import io.understudy.storage.directory.UnsentFiles;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Brings the files that a failed node had not sent to the active node, from wherever they are set
 * aside.
 */
final class FileRecoveries {

    private static final PeerEndpoint<Request, Names> LIST =
            PeerEndpoint.nodeCall("/files/unsent", Request.class, Names.class);
    private static final PeerEndpoint<Request, InputStream> READ =
            PeerEndpoint.stream("/files/unsent/read", Request.class);
    private static final PeerEndpoint<Request, Void> DONE =
            PeerEndpoint.nodeCall("/files/unsent/done", Request.class, Void.class);
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int LISTED = 200;

    /** On the wire: a set-aside directory of a replicated path. */
    record Request(String instance, String path, String name) {}

    /** On the wire. */
    record Names(List<String> names) {}

    private final ProtectContext context;

    FileRecoveries(ProtectContext context, PeerServer server) {
        this.context = context;
        server.handle(LIST, request -> new Names(files(request.body()).list()));
        server.handleStream(
                READ, (request, out) -> files(request.body()).write(request.body().name(), out));
        server.handle(
                DONE,
                request -> {
                    files(request.body()).markRecovered(request.body().name());
                    return null;
                });
    }

    private UnsentFiles files(Request request) throws IOException {
        return context.instances()
                .filter(one -> one.name().value().equals(request.instance()))
                .flatMap(one -> one.files().stream())
                .filter(one -> one.path().equals(request.path()))
                .findFirst()
                .map(one -> new UnsentFiles(context.data(), one, context.wall()))
                .orElseThrow(() -> new NoSuchFileException(request.path()));
    }

    /** Runs on the active node. */
    synchronized FileRecovery recover(InstanceConfiguration instance)
            throws IOException, RefusedException {
        if (instance.files().isEmpty()) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of("files.none", instance.name()),
                    Phrase.of("files.none.next"));
        }
        NodeName peer = instance.peerOf(context.node().name());
        // The other node sets its files aside in its first round.
        if (!instance.alone()
                && !context
                        .recoveries()
                        .loop(instance.name())
                        .orElseThrow()
                        .parts()
                        .files()
                        .facts()
                        .stream()
                        .allMatch(one -> one.connected() && one.round() > 0)) {
            throw new RefusedException(
                    ErrorCode.PEER_NOT_READY,
                    Phrase.of("files.recover-too-early", peer),
                    Phrase.of("files.see-status"));
        }
        List<String> recovered = new ArrayList<>();
        List<String> conflicts = new ArrayList<>();
        BiConsumer<String, Boolean> result =
                (path, added) -> (added ? recovered : conflicts).add(path);
        PeerClient client = context.peering().client();
        for (DirectoryConfiguration directory : instance.files()) {
            Function<String, Request> request =
                    name -> new Request(instance.name().value(), directory.path(), name);
            UnsentFiles own = files(request.apply(""));
            for (String name :
                    instance.alone()
                            ? List.<String>of()
                            : client.ask(peer, LIST, request.apply(""), LIMIT).names()) {
                try (InputStream in = client.open(peer, READ, request.apply(name), LIMIT)) {
                    own.recover(in, result);
                }
                client.ask(peer, DONE, request.apply(name), LIMIT);
            }
            own.recoverOwn(result);
        }
        return new FileRecovery(
                recovered.size(),
                conflicts.size(),
                recovered.stream().sorted().limit(LISTED).toList(),
                conflicts.stream().sorted().limit(LISTED).toList());
    }
}
