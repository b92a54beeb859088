package io.understudy.node.pairing;

import io.understudy.cluster.member.HostWords;
import io.understudy.cluster.member.HostWords.Word;
import io.understudy.cluster.peer.PeerClient;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerServer;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.join.OpenSeat;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.HostView;
import io.understudy.core.view.InvitationView;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.Hosts;
import io.understudy.node.face.RefusedException;
import io.understudy.node.face.Status;
import io.understudy.text.Phrase;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** The hosts of all members, asked for themselves. */
public final class HostDesk implements Hosts {

    private static final PeerEndpoint<Stop, Begun> STOP =
            PeerEndpoint.call("/host/stop", Stop.class, Begun.class);
    private static final Duration LIMIT = Duration.ofMillis(1100);
    private static final Set<String> PRESENT = Set.of("SELF", "HEARD");

    private final NodeConfiguration node;
    private final Path data;
    private final Status status;
    private final Invitations invitations;
    private final BiConsumer<Boolean, String> stop;
    private final PeerClient client;
    private final Clock wall;

    /** On the wire. */
    record Stop(boolean handOver, String by) {}

    /** On the wire: that it has begun. */
    record Begun(boolean begun) {}

    /**
     * Answers other nodes from now on.
     *
     * @param stop begins an orderly stop of this node: whether to hand over, and who asked
     */
    public HostDesk(
            NodeConfiguration node,
            Path data,
            Status status,
            Invitations invitations,
            BiConsumer<Boolean, String> stop,
            PeerServer server,
            PeerClient client,
            Clock wall) {
        this.node = node;
        this.data = data;
        this.status = status;
        this.invitations = invitations;
        this.stop = stop;
        this.client = client;
        this.wall = wall;
        server.handle(
                STOP,
                request -> {
                    Stop asked = request.body();
                    stop.accept(asked.handOver(), asked.by());
                    return new Begun(true);
                });
    }

    @Override
    public List<HostView> hosts() {
        List<NodeName> members =
                client.node().members().stream().map(NodeConfiguration.Member::name).toList();
        Map<NodeName, CompletionStage<Word>> asked = new LinkedHashMap<>();
        for (NodeName other : members) {
            if (!other.equals(node.name())) {
                asked.put(other, HostWords.ask(client, other, wall, LIMIT));
            }
        }
        return members.stream()
                .map(
                        name ->
                                view(
                                        name,
                                        name.equals(node.name())
                                                ? Optional.of(
                                                        new Word(HostWords.own(data, wall), 0))
                                                : PeerClient.answered(
                                                        name, asked.get(name), LIMIT)))
                .toList();
    }

    private static HostView view(NodeName name, Optional<Word> word) {
        return word.map(
                        said ->
                                new HostView(
                                        name.value(),
                                        said.aheadMillis(),
                                        said.traits().zone(),
                                        said.traits().java(),
                                        said.traits().system(),
                                        said.traits().processors(),
                                        said.traits().memoryBytes(),
                                        said.traits().freeBytes(),
                                        null))
                .orElseGet(
                        () ->
                                new HostView(
                                        name.value(),
                                        null,
                                        null,
                                        null,
                                        null,
                                        null,
                                        null,
                                        null,
                                        null));
    }

    @Override
    public Optional<InvitationView> invitation() {
        return invitations.view();
    }

    @Override
    public InvitationView invite(List<NodeName> names) throws RefusedException {
        List<OpenSeat> others = OpenSeat.besides(client.node());
        Set<String> wanted =
                names.isEmpty()
                        ? missing()
                        : names.stream().map(NodeName::value).collect(Collectors.toSet());
        List<OpenSeat> seats = others.stream().filter(s -> wanted.contains(s.name())).toList();
        if (seats.size() < wanted.size()) {
            throw new RefusedException(
                    ErrorCode.REFUSED,
                    Phrase.of("node-file-does-not", node.name(), wanted),
                    Phrase.of("invite-members-that-clustermembers"));
        }
        if (seats.isEmpty()) {
            throw new RefusedException(
                    ErrorCode.ALREADY_THERE, Phrase.of("all-members-cluster-have"));
        }
        return invitations.invite(seats);
    }

    private Set<String> missing() {
        return status.view().members().stream()
                .filter(m -> !PRESENT.contains(m.contact()))
                .map(ClusterView.Member::name)
                .collect(Collectors.toSet());
    }

    @Override
    public void endInvitation() {
        invitations.end();
    }

    @Override
    public void stop(NodeName member, boolean handOver, String by) throws RefusedException {
        if (member.equals(node.name())) {
            stop.accept(handOver, by);
            return;
        }
        if (!client.others().contains(member)) {
            throw new RefusedException(
                    ErrorCode.REFUSED,
                    Phrase.of("node-no-member-cluster", member),
                    Phrase.of("name-one-clustermembers"));
        }
        try {
            client.call(member, STOP, new Stop(handOver, by), LIMIT)
                    .toCompletableFuture()
                    .get(2 * LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new RefusedException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    Phrase.of("did-not-take", member, Trouble.describe(e)),
                    Phrase.of("look-whether-runs-stop"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
