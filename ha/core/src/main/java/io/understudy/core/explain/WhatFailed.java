package io.understudy.core.explain;

import io.understudy.core.database.UncopiedTables;
import io.understudy.core.service.ServiceEnd;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.text.Phrase;
import java.util.Map;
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
    static Optional<WhatFailed> of(Observed o) {
        return on(o, o.instance().active()).or(() -> find(all(o)));
    }

    /**
     * Returns the failure of a critical service that has not recovered, also between two starts.
     */
    static Optional<WhatFailed> latest(Observed o) {
        return o.instance().services().stream()
                .filter(s -> s.critical() && o.age(Observed.FAILING + s.name()) != null)
                .filter(s -> ServiceHealth.isDown(s) || s.endings() > 0)
                .findFirst()
                .map(s -> ServiceHealth.isDown(s) ? now(s) : last(s));
    }

    /** Returns the failure on {@code node}, if there is one. */
    static Optional<WhatFailed> on(Observed o, String node) {
        return find(all(o).filter(f -> f.node().equals(node)));
    }

    /**
     * Returns why the standby cannot take over: its failure now, or the one that moved the
     * instance.
     */
    static Optional<WhatFailed> ofStandby(Observed o) {
        return on(o, o.other())
                .or(
                        () ->
                                o.instance().services().stream()
                                        .filter(
                                                s ->
                                                        s.critical()
                                                                && s.node().equals(o.other())
                                                                && s.endings() > 0)
                                        .findFirst()
                                        .map(WhatFailed::last));
    }

    /** Returns the failure of the standby's replica; no service is the cause of that. */
    static Optional<WhatFailed> ofReplica(Observed o) {
        return find(all(o).filter(f -> f.node().equals(o.other()) && !f.isOfService()));
    }

    /** Returns why a directory is not replicated, which may be the fault of either node. */
    static Optional<WhatFailed> ofFiles(Observed o) {
        return find(
                o.instance().files().stream()
                        .map(d -> new WhatFailed(Optional.empty(), d.node(), d.problem())));
    }

    /** Returns how a service failed the last time: it may run again by now. */
    static WhatFailed last(ClusterView.Service s) {
        return said(s, s.lastEnding());
    }

    /** Returns why a service does not work. */
    static WhatFailed now(ClusterView.Service s) {
        return said(s, s.problem());
    }

    private static WhatFailed said(ClusterView.Service s, Phrase how) {
        return new WhatFailed(
                Optional.of(s.name()), s.node(), how == null ? Phrase.plain("-") : how);
    }

    /** A service that is not critical comes last: it is never why an instance is down. */
    private static Stream<WhatFailed> all(Observed o) {
        return Stream.of(
                        services(o, true),
                        o.instance().databases().stream()
                                .filter(d -> !UncopiedTables.isNotice(d.problem()))
                                .map(d -> new WhatFailed(Optional.empty(), d.node(), d.problem())),
                        o.words().stream()
                                .map(
                                        w ->
                                                new WhatFailed(
                                                        Optional.ofNullable(w.trouble())
                                                                .flatMap(ServiceEnd::serviceIn),
                                                        w.node(),
                                                        w.trouble())),
                        services(o, false))
                .flatMap(failures -> failures);
    }

    private static Stream<WhatFailed> services(Observed o, boolean critical) {
        return o.instance().services().stream()
                .filter(s -> s.critical() == critical && !"RUNNING".equals(s.condition()))
                .filter(s -> critical || !"STARTING".equals(s.condition()))
                .map(s -> new WhatFailed(Optional.of(s.name()), s.node(), s.problem()));
    }

    private static Optional<WhatFailed> find(Stream<WhatFailed> failures) {
        return failures.filter(f -> f.text() != null).findFirst();
    }

    /**
     * Whether it is a configured service, which has a log, and not one of the node's own checks.
     */
    boolean isOfService() {
        return service.filter(name -> !name.contains(":")).isPresent();
    }

    /** Returns the placeholders of the texts about it; {@code source} is the pair's other node. */
    Map<String, Object> values(Observed o) {
        ClusterView.Instance i = o.instance();
        Map<String, Object> values =
                Sentences.named("instance", i.name(), "on", node, "trouble", text);
        values.put("source", node.equals(i.home()) ? i.backup() : i.home());
        service.ifPresent(name -> values.put("service", name));
        ServiceEnd.in(text)
                .ifPresent(end -> values.put("status", end.signal().orElse(end.status())));
        ServiceAdvice.wrongKeyFile(text).ifPresent(file -> values.put("file", file));
        return values;
    }

    Sentence sentence(Observed o) {
        return Sentences.of(service.isPresent() ? serviceKey() : "why.trouble", values(o));
    }

    private String serviceKey() {
        if (ServiceAdvice.wrongKeyFile(text).isPresent()) {
            return "why.wrong-key";
        }
        if (ServiceAdvice.keysDiffer(text)) {
            return "why.keys-differ";
        }
        if (ServiceAdvice.isStarting(text)) {
            return "why.not-ready";
        }
        return ServiceEnd.in(text)
                .map(end -> end.signal().isPresent() ? "why.killed" : "why.exited")
                .orElse("why.trouble");
    }
}
