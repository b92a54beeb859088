package io.understudy.cli.setup;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.show.AnswerWords;
import io.understudy.core.casting.Arbiter;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.explain.Protections;
import io.understudy.core.view.ProtectionView;
import io.understudy.host.arbiter.ArbiterCheck;
import io.understudy.host.arbiter.Share;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import io.understudy.text.ShellWord;
import java.nio.file.Path;

/** Describes and tests the arbiter of a host that is about to become a member. */
record ArbiterSetup(Console console, NodeConfiguration node) {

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

    /** On the first host: marks the share, if there is one, and tests the arbiter. */
    void prepare() {
        prepare("setup.arbiter");
    }

    /** Like {@link #prepare()}, failing with the text of {@code failureKey}. */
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
        return console.failure(
                ExitCode.FAILED, key, Phrase.cause(cause).in(console.messages().locale()));
    }
}
