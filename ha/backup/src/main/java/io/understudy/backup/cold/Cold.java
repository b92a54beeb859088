package io.understudy.backup.cold;

import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.node.access.NodeAccess;
import io.understudy.text.Phrase;
import io.understudy.text.Phrased;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A cold database with what the configuration in force says around it. */
public record Cold(InstanceConfiguration of, CopyPlan plan, ColdDatabase database)
        implements Phrased {

    /** Returns all of an instance that has some. */
    static List<Cold> all(InstanceConfiguration instance) {
        CopyPlan plan = instance.copies().orElseThrow();
        return plan.databases().stream().map(d -> new Cold(instance, plan, d)).toList();
    }

    InstanceName instance() {
        return of.name();
    }

    String name() {
        return database.name();
    }

    /** Returns whom its sets go to from {@code node}; empty: they stay. */
    Optional<NodeName> standbyOf(NodeName node) {
        boolean sent = plan.mode() != CopyPlan.Mode.SINGLE && database.transfer() && !of.alone();
        return sent ? Optional.of(of.peerOf(node)) : Optional.empty();
    }

    /** Returns whether a standby restores what comes in by itself. */
    boolean restoredByItself() {
        return plan.restore() && database.restore();
    }

    /** Writes an event of it; {@code details} are beside its name and the node's. */
    void tell(NodeAccess node, String severity, String code, Map<String, ?> details) {
        Map<String, Object> all = new HashMap<>(details);
        all.put("node", node.node().name().value());
        all.put("database", name());
        node.tell(Optional.of(instance()), severity, code, all);
    }

    /** For messages. */
    @Override
    public String toString() {
        return phrase().toString();
    }

    @Override
    public Phrase phrase() {
        return Phrase.of("backup.database-of", name(), instance());
    }
}
