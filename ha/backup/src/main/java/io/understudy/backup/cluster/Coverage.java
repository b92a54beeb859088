package io.understudy.backup.cluster;

import io.understudy.backup.archive.Store;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.view.ClusterBackupView.ContentCheck;
import io.understudy.core.view.ClusterBackupView.RecoveryWindow;
import io.understudy.core.view.ClusterBackupView.StoreCoverage;
import io.understudy.core.view.ClusterBackupView.StoreKind;
import io.understudy.node.access.NodeAccess;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Says for each store what protects it, from memory. */
record Coverage(NodeAccess node, BackupPlan plan, PeerStates states, Locale locale) {
    List<StoreCoverage> stores() {
        return new Stores(node)
                .instances().stream()
                        .flatMap(
                                instance ->
                                        Store.of(instance).stream()
                                                .map(store -> of(store, instance)))
                        .toList();
    }

    private StoreCoverage of(Store store, InstanceConfiguration instance) {
        StoreKind kind = Stores.kind(store, instance);
        RunSummary last = plan.lastSuccess();
        // An earlier release recorded no stores, and backed up the bundled databases.
        boolean included =
                last != null
                        && (last.stores() == null
                                ? kind == StoreKind.BUNDLED
                                : last.stores().contains(store.toString()));
        Phrase gap =
                ArchiveSource.exclusion(store, instance, plan)
                        .orElse(Phrase.of("backup.not-yet", store));
        List<RecoveryWindow> windows =
                states.log(store).stream()
                        .flatMap(log -> log.windows().stream())
                        .map(
                                window ->
                                        new RecoveryWindow(
                                                window.from().toString(), window.to().toString()))
                        .toList();
        ContentCheck check =
                states.ofActive(store)
                        .map(state -> state.checks().get(store.toString()))
                        .map(
                                checked ->
                                        new ContentCheck(
                                                checked.time().toString(),
                                                checked.result().verdict().name(),
                                                checked.message() == null
                                                        ? null
                                                        : checked.message().in(locale)))
                        .orElse(null);
        return new StoreCoverage(
                store.instance(),
                store.name(),
                kind,
                included ? RunSummary.seconds(last.started()) : null,
                included ? null : gap.in(locale),
                windows,
                check);
    }

    List<Phrase> problems(Optional<Phrase> ofRepository) {
        List<Phrase> problems = new ArrayList<>();
        for (Store store : new Stores(node).all()) {
            states.log(store)
                    .map(
                            log ->
                                    log.needsBase()
                                            ? Phrase.of("backup.log-needs-base", store)
                                            : log.problem())
                    .ifPresent(problems::add);
        }
        if (problems.isEmpty()) {
            ofRepository.ifPresent(problems::add);
        }
        if (plan.lastDrill() != null && plan.lastDrill().error() != null) {
            problems.add(
                    Phrase.of(
                            "backup.drill-failed",
                            new Failure(plan.lastDrill().error(), plan.lastDrill().next())
                                    .whole()));
        }
        return problems;
    }
}
