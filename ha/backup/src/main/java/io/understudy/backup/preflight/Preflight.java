package io.understudy.backup.preflight;

import io.understudy.backup.preflight.PeerProbe.Rounds;
import io.understudy.backup.preflight.Question.Reply;
import io.understudy.backup.preflight.Question.What;
import io.understudy.cluster.peer.PeerRefusal;
import io.understudy.cluster.peer.PeerRequest;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.copy.Comparison;
import io.understudy.core.copy.Finding;
import io.understudy.core.copy.HostFacts;
import io.understudy.core.copy.LinkFacts;
import io.understudy.core.copy.LinkFacts.Port;
import io.understudy.core.copy.Side;
import io.understudy.core.copy.TrialFacts;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.PreflightView;
import io.understudy.core.view.PreflightView.Check;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.hostcheck.HostAnswers;
import io.understudy.node.hostcheck.HostCheck;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;

/**
 * Looks whether the two nodes of an instance are fit to copy its databases to one another, and
 * answers the other node that looks. The rules are those of {@link Comparison}.
 */
public final class Preflight implements AutoCloseable {

    private static final HostCheck<InstanceName, HostFacts> FACTS =
            new HostCheck<>("cold-standby", InstanceName.class, HostFacts.class);
    private static final Duration MEASURE_LIMIT = Duration.ofSeconds(8);
    private static final Duration HANDLER_LIMIT = Duration.ofSeconds(10);

    /** At most so many questions that take seconds are answered at a time. */
    private static final int AT_A_TIME = 2;

    private final NodeAccess access;
    private final NodeName self;
    private final int port;
    private final HostLook host;
    private final PeerProbe probe;
    private final SchemaTrial trial;
    private final Semaphore busy = new Semaphore(AT_A_TIME);

    /**
     * Answers other nodes from now on.
     *
     * @param access the running node
     * @param transferPort the TCP port at which this node takes sets in; 1 to 65535
     */
    public Preflight(NodeAccess access, EngineSource engines, int transferPort) {
        this.access = access;
        this.self = access.node().name();
        this.port = transferPort;
        this.host = new HostLook(access, engines, transferPort, HostLook.LIMIT);
        this.probe = new PeerProbe(access);
        this.trial = new SchemaTrial(access, engines);
        access.hostChecks().register(FACTS, instance -> host.facts(plan(instance)));
        access.server().handle(PeerProbe.QUESTIONS, this::answer);
        access.server()
                .handleStream(
                        PeerProbe.BYTES,
                        (request, out) -> PeerProbe.give(request.body().bytes(), out));
    }

    /**
     * Looks now. Blocks for some seconds, 100 at most; a node that does not answer is told in the
     * checks. Two looks at the same time measure a slower line than there is.
     *
     * @param instance with cold databases, of whose nodes this one is
     */
    public PreflightView look(InstanceConfiguration instance) {
        CopyPlan plan = instance.copies().orElseThrow();
        List<String> databases = plan.databases().stream().map(ColdDatabase::name).toList();
        boolean alone = instance.alone() || plan.mode() == CopyPlan.Mode.SINGLE;
        List<Check> checks =
                alone ? Comparison.alone(own(plan), databases) : both(instance, plan, databases);
        return new PreflightView(
                instance.name().value(),
                OffsetDateTime.now(access.wall()).truncatedTo(ChronoUnit.SECONDS).toString(),
                checks.stream().noneMatch(c -> c.result().equals("FAILED")),
                checks);
    }

    private List<Check> both(
            InstanceConfiguration instance, CopyPlan plan, List<String> databases) {
        NodeName peer = instance.peerOf(self);
        boolean servedThere = access.active(instance.name()).filter(peer::equals).isPresent();
        List<Check> checks = new ArrayList<>(compare(instance, plan, servedThere).of(databases));
        List<String> schemas =
                TrialFacts.worthTrying(checks).stream()
                        .filter(name -> plan.database(name).orElseThrow().engine().replaces())
                        // A site's commands cannot dump a schema alone.
                        .filter(name -> plan.database(name).orElseThrow().commands().isEmpty())
                        .toList();
        if (!schemas.isEmpty()) {
            NodeName from = servedThere ? peer : self;
            NodeName to = servedThere ? self : peer;
            checks.addAll(
                    new TrialFacts(
                                    from.value(),
                                    to.value(),
                                    trial.of(instance.name(), schemas, from, to))
                            .of(schemas));
        }
        return checks;
    }

    private Comparison compare(InstanceConfiguration instance, CopyPlan plan, boolean servedThere) {
        NodeName peer = instance.peerOf(self);
        probe.awaitHandler(peer, HANDLER_LIMIT);
        Finding<Rounds> rounds = probe.rounds(peer);
        Side own = own(plan);
        Side other;
        LinkFacts link;
        if (rounds.value().isEmpty()) {
            other = new Side(peer.value(), Finding.none(rounds.problem()));
            link = LinkFacts.silent(peer.value(), rounds.problem());
        } else {
            other = side(peer, access.hostChecks().ask(FACTS, List.of(peer), instance.name()));
            link = measure(peer, rounds.value().get(), other);
        }
        return servedThere
                ? new Comparison(other, own, link.reversed())
                : new Comparison(own, other, link);
    }

    private static Side side(NodeName node, HostAnswers<HostFacts> answers) {
        return new Side(node.value(), new Finding<>(answers.of(node), answers.silent().get(node)));
    }

    private Side own(CopyPlan plan) {
        try {
            return new Side(self.value(), Finding.of(host.facts(plan)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Side(self.value(), Finding.none(Phrase.of("backup.node-stopping")));
        }
    }

    private LinkFacts measure(NodeName peer, Rounds rounds, Side other) {
        int theirs = other.facts().value().map(HostFacts::port).orElse(port);
        Question connect = new Question(What.CONNECT, port);
        CompletionStage<Reply> asked = probe.begin(peer, connect, MEASURE_LIMIT);
        Port there = probe.connect(peer, theirs);
        Finding<Port> here = PeerProbe.await(peer, asked).map(r -> new Port(port, r.refusal()));
        // One after the other: together they would share the line.
        Finding<Long> received = probe.receive(peer);
        Finding<Long> sent =
                probe.ask(peer, new Question(What.RECEIVE, 0), MEASURE_LIMIT)
                        .map(Reply::bitsPerSecond);
        return new LinkFacts(
                peer.value(),
                Finding.of(rounds.ahead()),
                Finding.of(rounds.roundTrip()),
                sent,
                received,
                Finding.of(there),
                here);
    }

    private Reply answer(PeerRequest<Question> request) throws PeerRefusal {
        Question question = request.body();
        if (question.what() == What.TIME) {
            return answer(request.from(), question);
        }
        // Threads that answer members also answer for leases: these questions never take them all.
        if (!busy.tryAcquire()) {
            throw new PeerRefusal(Phrase.of("backup.preflight-busy", self));
        }
        try {
            return answer(request.from(), question);
        } finally {
            busy.release();
        }
    }

    private Reply answer(NodeName from, Question question) throws PeerRefusal {
        long now = access.wall().millis();
        return switch (question.what()) {
            case TIME -> new Reply(now, null, null);
            case CONNECT -> new Reply(now, probe.connect(from, question.port()).refusal(), null);
            case RECEIVE -> {
                Finding<Long> rate = probe.receive(from);
                yield new Reply(
                        now, null, rate.value().orElseThrow(() -> new PeerRefusal(rate.problem())));
            }
        };
    }

    private CopyPlan plan(InstanceName instance) throws IOException {
        return access.groups().stream()
                .flatMap(g -> g.instances().stream())
                .filter(i -> i.name().equals(instance))
                .findFirst()
                .flatMap(InstanceConfiguration::copies)
                .orElseThrow(
                        () -> new PhrasedIOException("backup.peer-lacks-instance", self, instance));
    }

    /** Ends the threads; whatever still looks is interrupted. */
    @Override
    public void close() {
        trial.close();
        host.close();
    }
}
