package io.understudy.core.explain;

import io.understudy.core.database.UncopiedTables;
import io.understudy.core.service.ServiceEnd;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.text.Phrase;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The failure behind a headline: where a process ended, in the reader's language and with the way
 * to its last words; else in the words of what failed.
 *
 * @param service which one failed, where that is known
 * @param text a node's words; null: nothing failed
 */
record WhatFailed(Optional<String> service, String node, Phrase text) {

    /** Returns the failure of an instance: that of the node that serves it before others. */
    static Optional<Sentence> of(Observed o) {
        return on(o, o.instance().active()).or(() -> find(o, all(o)));
    }

    /** Returns the failure on {@code node}, if there is one. */
    static Optional<Sentence> on(Observed o, String node) {
        return find(o, all(o).filter(f -> f.node().equals(node)));
    }

    /** Returns why a directory is not replicated, which may be the fault of either node. */
    static Optional<Sentence> ofFiles(Observed o) {
        return find(
                o,
                o.instance().files().stream()
                        .map(d -> new WhatFailed(Optional.empty(), d.node(), d.problem())));
    }

    /** Returns how a service failed the last time: it may run again by now. */
    static Sentence last(Observed o, ClusterView.Service s) {
        return said(o, s, s.lastEnding());
    }

    /** Returns why a service does not work. */
    static Sentence now(Observed o, ClusterView.Service s) {
        return said(o, s, s.problem());
    }

    private static Sentence said(Observed o, ClusterView.Service s, Phrase how) {
        return new WhatFailed(
                        Optional.of(s.name()), s.node(), how == null ? Phrase.plain("-") : how)
                .sentence(o);
    }

    /** A service that is not critical comes last: it is never why an instance is down. */
    private static Stream<WhatFailed> all(Observed o) {
        return Stream.of(
                        services(o, true),
                        o.instance().databases().stream()
                                .filter(d -> !UncopiedTables.isNotice(d.problem()))
                                .map(d -> new WhatFailed(Optional.empty(), d.node(), d.problem())),
                        o.words().stream()
                                .map(w -> new WhatFailed(Optional.empty(), w.node(), w.trouble())),
                        services(o, false))
                .flatMap(failures -> failures);
    }

    private static Stream<WhatFailed> services(Observed o, boolean critical) {
        return o.instance().services().stream()
                .filter(s -> s.critical() == critical && !"RUNNING".equals(s.condition()))
                .map(s -> new WhatFailed(Optional.of(s.name()), s.node(), s.problem()));
    }

    private static Optional<Sentence> find(Observed o, Stream<WhatFailed> failures) {
        return failures.filter(f -> f.text() != null).findFirst().map(f -> f.sentence(o));
    }

    private Sentence sentence(Observed o) {
        Optional<ServiceEnd> end = ServiceEnd.in(text);
        Optional<String> ended = end.flatMap(ServiceEnd::service).or(() -> service);
        if (end.isEmpty() || ended.isEmpty()) {
            return Sentences.of("why.trouble", "trouble", text);
        }
        Optional<Integer> signal = end.get().signal();
        return Sentences.of(
                signal.isPresent() ? "why.service-killed" : "why.service-ended",
                "service",
                ended.get(),
                "at",
                node,
                "status",
                signal.orElse(end.get().status()),
                "instance",
                o.instance().name());
    }
}
