package io.understudy.backup.cold;

import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.api.CopyRequest.Kind;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.backup.set.SetException;
import io.understudy.backup.set.SetFolder;
import io.understudy.backup.set.SetId;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.CopySetView;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Makes runs of what operators ask for, or says why not before anything is done. */
record RunRequests(NodeAccess node, ColdComponents parts) {

    private static final System.Logger LOG = System.getLogger(RunRequests.class.getName());

    Run accept(InstanceConfiguration instance, CopyRequest request) throws RefusedException {
        boolean serves = node.serves(instance.name());
        if (request.kind() == Kind.BACKUP && !serves) {
            throw notHere(instance);
        }
        if ((request.kind() == Kind.RESTORE || request.kind() == Kind.BACK) && serves) {
            throw new RefusedException(
                    ErrorCode.WRONG_STATE,
                    Phrase.of("node-serves-its-live", instance.name()),
                    Phrase.of("say-on-other-node", instance.name()));
        }
        if (request.kind() == Kind.BACKUP && parts.scheduler().busy(instance.name())) {
            throw new RefusedException(
                    ErrorCode.OPERATION_UNDER_WAY,
                    Phrase.of("run-under-way", instance.name()),
                    Phrase.of("wait-for-understudy-backup", instance.name()));
        }
        List<String> databases = databases(instance, request);
        Run run = Run.begin(node, request, databases);
        if (request.kind() == Kind.RESTORE || request.kind() == Kind.DRILL) {
            choose(instance, request, run);
        }
        return run;
    }

    private RefusedException notHere(InstanceConfiguration instance) {
        Optional<NodeName> active = node.active(instance.name());
        Phrase where =
                active.map(a -> Phrase.of("which-is-now", a))
                        .orElse(Phrase.of("and-no-node-serves"));
        return new RefusedException(
                ErrorCode.WRONG_STATE,
                Phrase.of("backed-up-where-served", instance.name(), where),
                active.map(a -> Phrase.of("say-it-there", "http://" + address(a) + "/"))
                        .orElse(Phrase.of("look-why-nobody")));
    }

    private String address(NodeName active) {
        return node.node().members().stream()
                .filter(m -> m.name().equals(active))
                .map(m -> m.address() + ":" + node.node().httpPort())
                .findFirst()
                .orElse(active.value());
    }

    private static List<String> databases(InstanceConfiguration instance, CopyRequest request)
            throws RefusedException {
        List<ColdDatabase> all = instance.copies().orElseThrow().databases();
        List<String> names = all.stream().map(ColdDatabase::name).toList();
        for (String name : request.databases()) {
            if (!names.contains(name)) {
                throw new RefusedException(
                        ErrorCode.MALFORMED_REQUEST,
                        Phrase.of("instance-has-no-cold", instance.name(), name),
                        Phrase.of("choose-from-these", String.join(", ", names)));
            }
        }
        if (!request.databases().isEmpty()) {
            return request.databases().stream().distinct().toList();
        }
        Predicate<ColdDatabase> meant =
                request.kind() == Kind.BACKUP ? ColdDatabase::backup : d -> true;
        return all.stream().filter(meant).map(ColdDatabase::name).toList();
    }

    private void choose(InstanceConfiguration instance, CopyRequest request, Run run)
            throws RefusedException {
        List<CopySetView> all = parts.views().sets(instance.name());
        for (RunPart part : run.parts()) {
            List<CopySetView> sets =
                    all.stream().filter(s -> s.database().equals(part.database())).toList();
            Optional<CopySetView> set =
                    request.set().isEmpty()
                            ? newest(sets, request.kind())
                            : sets.stream()
                                    .filter(s -> request.set().get().equals(s.id()))
                                    .findAny();
            part.set(set.orElseThrow(() -> noSet(instance, request, part.database())).id());
        }
    }

    /**
     * Returns the newest set that no restore of has failed. If that is live already, the newest of
     * all: what kept it from being restored may be mended by now.
     */
    static Optional<CopySetView> newest(List<CopySetView> newestFirst, Kind kind) {
        Optional<CopySetView> good =
                newestFirst.stream()
                        .filter(s -> s.drill() == null || s.drill().passed())
                        .findFirst();
        return kind == Kind.RESTORE && good.filter(s -> !s.restored()).isEmpty()
                ? newestFirst.stream().findFirst()
                : good;
    }

    /** One that is there and cannot be used says why. */
    private RefusedException noSet(
            InstanceConfiguration instance, CopyRequest request, String database) {
        if (request.set().filter(SetId::isValid).isPresent()) {
            SetId set = new SetId(request.set().get());
            CopyPlan plan = instance.copies().orElseThrow();
            try {
                for (SetFolder folder :
                        List.of(parts.places().restores(plan), parts.places().backups(plan))) {
                    try {
                        folder.manifest(instance.name(), database, set);
                    } catch (SetException e) {
                        if (e.kind() != SetException.Kind.MISSING) {
                            return new RefusedException(
                                    ErrorCode.WRONG_STATE, e.phrase(), e.next());
                        }
                    }
                }
            } catch (IOException e) {
                LOG.log(System.Logger.Level.WARNING, "sets cannot be listed", e);
            }
        }
        Phrase what =
                request.set().map(set -> Phrase.of("this-set", set)).orElse(Phrase.of("good-set"));
        return new RefusedException(
                ErrorCode.WRONG_STATE,
                Phrase.of("keeps-no-database", node.node().name(), what, database),
                Phrase.of("look-which-there-are", instance.name()));
    }
}
