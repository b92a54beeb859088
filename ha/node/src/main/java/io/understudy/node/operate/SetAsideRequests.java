package io.understudy.node.operate;

import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.SetAsideView;
import io.understudy.core.view.SetAsideView.SetAsideCopy;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.storage.data.SetAsideCopies;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Lists and drops the set-aside database copies of both nodes, whichever node is asked. */
final class SetAsideRequests {

    private static final PeerEndpoint<Request, SetAsideView> LIST =
            PeerEndpoint.call("/set-aside", Request.class, SetAsideView.class);
    private static final PeerEndpoint<Request, Dropped> DROP =
            PeerEndpoint.call("/set-aside/drop", Request.class, Dropped.class);
    private static final Duration LIST_LIMIT = Duration.ofSeconds(2);
    private static final Duration DROP_LIMIT = Duration.ofSeconds(30);

    /** On the wire; {@code id} is null for a list. */
    record Request(String instance, String id) {}

    /** On the wire: false if the copy is in use. */
    record Dropped(boolean dropped) {}

    private final SetAsideCopies local;
    private final Function<InstanceName, Optional<NodeName>> peers;
    private final PeerClient client;

    /**
     * @param peers gives the other node of an instance, if it has one
     */
    SetAsideRequests(
            SetAsideCopies local,
            Function<InstanceName, Optional<NodeName>> peers,
            PeerServer server,
            PeerClient client) {
        this.local = local;
        this.peers = peers;
        this.client = client;
        server.handle(
                LIST,
                request -> {
                    InstanceName instance = InstanceName.of(request.body().instance());
                    return new SetAsideView(local.list(instance), List.of());
                });
        server.handle(DROP, request -> dropHere(request.body()));
    }

    SetAsideView list(InstanceName instance) throws RefusedException {
        List<SetAsideCopy> copies = new ArrayList<>();
        try {
            copies.addAll(local.list(instance));
        } catch (IOException e) {
            throw diskError(e);
        }
        List<String> unanswered = new ArrayList<>();
        Optional<NodeName> peer = peers.apply(instance);
        if (peer.isPresent()) {
            Request request = new Request(instance.value(), null);
            client.tryAsk(peer.get(), LIST, request, LIST_LIMIT)
                    .ifPresentOrElse(
                            view -> copies.addAll(view.copies()),
                            () -> unanswered.add(peer.get().value()));
        }
        copies.sort(Comparator.comparing((SetAsideCopy c) -> Instant.parse(c.time())).reversed());
        return new SetAsideView(copies, unanswered);
    }

    SetAsideCopy drop(InstanceName instance, String id) throws RefusedException {
        SetAsideView all = list(instance);
        Optional<SetAsideCopy> found =
                all.copies().stream().filter(copy -> copy.id().equals(id)).findFirst();
        Phrase listThem = Phrase.of("set-aside-list", instance);
        if (found.isEmpty() && all.unanswered().isEmpty()) {
            throw new RefusedException(
                    ErrorCode.NOT_FOUND, Phrase.of("set-aside-unknown", instance, id), listThem);
        }
        if (found.isEmpty()) {
            throw new RefusedException(
                    ErrorCode.PEER_NOT_READY,
                    Phrase.of("set-aside-silent", all.unanswered().get(0)),
                    listThem);
        }
        SetAsideCopy copy = found.get();
        Optional<Dropped> result =
                drop(NodeName.of(copy.node()), new Request(instance.value(), id));
        if (result.isEmpty()) {
            throw new RefusedException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    Phrase.of("set-aside-silent", copy.node()),
                    listThem);
        }
        if (!result.get().dropped()) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of("set-aside-in-use", copy.path(), copy.node()),
                    Phrase.of("set-aside-stop-server"));
        }
        return copy;
    }

    private Optional<Dropped> drop(NodeName node, Request request) throws RefusedException {
        if (!node.equals(local.node())) {
            return client.tryAsk(node, DROP, request, DROP_LIMIT);
        }
        try {
            return Optional.of(dropHere(request));
        } catch (IOException e) {
            throw diskError(e);
        }
    }

    /** The id is only compared with what is listed: it never becomes part of a path. */
    private synchronized Dropped dropHere(Request request) throws IOException {
        for (SetAsideCopy copy : local.list(InstanceName.of(request.instance()))) {
            if (copy.id().equals(request.id())) {
                if (local.inUse(copy)) {
                    return new Dropped(false);
                }
                local.drop(copy);
            }
        }
        return new Dropped(true);
    }

    private RefusedException diskError(IOException e) {
        return new RefusedException(
                ErrorCode.INTERNAL_ERROR,
                Phrase.of("set-aside-disk", local.node(), e.toString()),
                Phrase.of("look-at-data-directorys"));
    }
}
