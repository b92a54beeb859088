package io.understudy.web.node;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.node.face.Applications;
import io.understudy.node.face.FileRecovery;
import io.understudy.node.face.ProtectRequest;
import io.understudy.node.face.ProtectionPlan;
import io.understudy.node.face.ProtectionPlan.PlanEntry;
import io.understudy.node.face.ProtectionProgress;
import io.understudy.node.face.ProtectionProgress.ProtectionStage;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

/** Plans what is asked for, with /var/www as the discovered path, and notes what is carried out. */
public final class FakeApplications implements Applications {

    public final List<Object> done = new CopyOnWriteArrayList<>();
    public volatile List<PlanEntry> obstacles = List.of();
    public volatile ProtectionStage stage = ProtectionStage.PROTECTED;

    @Override
    public List<String> profiles() {
        return List.of("mediawiki", "nginx");
    }

    @Override
    public ProtectionPlan plan(ProtectRequest request) {
        return new ProtectionPlan(
                Objects.requireNonNullElse(request.name(), request.application()),
                request.home(),
                request.backup(),
                Objects.requireNonNullElse(request.files(), List.of("/var/www")).stream()
                        .map(
                                path ->
                                        new PlanEntry(
                                                "files",
                                                path,
                                                Phrase.of("protect.by-profile", "nginx")))
                        .toList(),
                List.of(new PlanEntry("", "", Phrase.of("protect.files-lag"))),
                obstacles,
                List.of(),
                "group: campus",
                "services: []",
                "seen");
    }

    @Override
    public ProtectionProgress protect(ProtectRequest request, String by) {
        done.add(request);
        return progress(request.name(), request.home());
    }

    @Override
    public ProtectionProgress unprotect(InstanceName instance, String by) {
        done.add(instance);
        return new ProtectionProgress(ProtectionStage.RELEASED, "alpha", null);
    }

    @Override
    public ProtectionProgress progress(String instance, String node) {
        return new ProtectionProgress(
                stage,
                node,
                stage == ProtectionStage.FAILED
                        ? Phrase.of("protect.undone", node, "no port")
                        : null);
    }

    @Override
    public FileRecovery recoverFiles(InstanceName instance) {
        return new FileRecovery(0, 0, List.of(), List.of());
    }

    @Override
    public NodeName restartStandby(InstanceName instance) {
        return NodeName.of("beta");
    }
}
