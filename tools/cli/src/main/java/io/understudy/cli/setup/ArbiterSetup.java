package io.understudy.cli.setup;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.Endpoints;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.NodeSetup;
import io.understudy.cli.show.AnswerWords;
import io.understudy.core.casting.Arbiter;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.explain.Protections;
import io.understudy.core.view.CastingView;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.ProtectionView;
import io.understudy.host.arbiter.ArbiterCheck;
import io.understudy.host.arbiter.Gateway;
import io.understudy.host.arbiter.Share;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import io.understudy.text.ShellWord;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Describes and tests the arbiter of a host that is about to become a member. */
record ArbiterSetup(Console console, NodeConfiguration node) {

    private static final int LOOKS = 60;
    private static final long LOOK_MILLIS = 500;

    /** By then a node that cannot arm has noticed that, and has told the other one. */
    private static final long REPORTED_WITHIN_MILLIS = 3_000;

    /** Prints what protects the pair, and what can still go wrong. */
    void describe() {
        ProtectionView protection =
                Protections.ofArbiter(
                        node.arbiter().map(settings -> settings.kind().name()).orElse("WITNESS"));
        AnswerWords words = new AnswerWords(console.messages());
        console.out().println(words.sentence(protection.by()));
        console.out().println(words.sentence(protection.risk()));
        console.out().flush();
    }

    /**
     * Tests a gateway, and has the operator confirm what no test can show. Other arbiters pass.
     *
     * @throws Failure if the gateway fails and nobody can be asked for another arbiter
     */
    boolean accepts(Interview interview) {
        if (!uses(Arbiter.GATEWAY)) {
            return true;
        }
        try {
            Gateway.Neighbour device = ArbiterCheck.run(node).orElseThrow();
            console.say("setup.device", device.address(), device.mac());
            return interview.agrees("setup.single");
        } catch (PhrasedIOException e) {
            if (!interview.asks()) {
                throw failure("setup.arbiter", e);
            }
            console.say("setup.arbiter", text(Phrase.cause(e)));
            return false;
        }
    }

    /** Tests a gateway for data that exists: without one, the pair runs with manual failover. */
    void warnOfGateway() {
        try {
            test();
        } catch (PhrasedIOException e) {
            console.say("setup.manual", text(Phrase.cause(e)));
        }
    }

    /**
     * Waits until the running nodes have armed each other, which proves that they use one table.
     */
    void awaitArmed(NodeSetup setup) throws InterruptedException {
        NodeClient client =
                new NodeClient(
                        List.of(new Endpoints.Entry(setup.url(), setup.data().resolve("token"))),
                        console);
        Optional<Phrase> problem = Optional.empty();
        for (int look = 0; look < LOOKS; look++) {
            CastingView casting =
                    client.as(client.get("/api/v1/cluster"), ClusterView.class).casting();
            problem =
                    Optional.ofNullable(casting.problem())
                            .or(() -> Optional.ofNullable(casting.peerProblem()));
            if (problem.isEmpty()
                    && casting.together()
                    && casting.arbiter().equals(Arbiter.GATEWAY.name())
                    && casting.sinceMillis() > REPORTED_WITHIN_MILLIS) {
                return;
            }
            Thread.sleep(LOOK_MILLIS);
        }
        throw console.failure(
                ExitCode.FAILED,
                "setup.manual",
                text(
                        problem.orElse(
                                Phrase.of("heard.arbiter.not-armed", node.otherVoter().name()))));
    }

    /** On the first host: marks the share, if there is one, and tests the arbiter. */
    void prepare(String failureKey) {
        try {
            if (uses(Arbiter.SHARE)) {
                Share.of(node, 0).orElseThrow().prepareNew();
            }
            test();
        } catch (PhrasedIOException e) {
            throw failure(failureKey, e);
        }
    }

    /** On a joining host: tests the arbiter. */
    void check() {
        try {
            test();
        } catch (PhrasedIOException e) {
            throw failure("join.arbiter", e);
        }
    }

    /** The drill powers the other host off, so the operator chooses when to run it. */
    void showDrill(Path nodeFile) {
        if (uses(Arbiter.FENCE)) {
            console.say("setup.drill", ShellWord.of(nodeFile));
        }
    }

    private void test() throws PhrasedIOException {
        if (node.arbiter().isPresent()) {
            ArbiterCheck.run(node);
        }
    }

    boolean uses(Arbiter kind) {
        return node.arbiter().filter(settings -> settings.kind() == kind).isPresent();
    }

    private Failure failure(String key, PhrasedIOException cause) {
        return console.failure(ExitCode.FAILED, key, text(Phrase.cause(cause)));
    }

    private String text(Phrase phrase) {
        return phrase.in(console.messages().locale());
    }
}
