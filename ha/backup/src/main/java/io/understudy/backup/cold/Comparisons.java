package io.understudy.backup.cold;

import io.understudy.backup.preflight.Preflight;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.PreflightView;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Comparisons of the two nodes, made anew every day. */
final class Comparisons {

    private final Preflight preflight;
    private final Map<InstanceName, PreflightView> seen = new ConcurrentHashMap<>();

    Comparisons(Preflight preflight) {
        this.preflight = preflight;
    }

    Optional<PreflightView> of(InstanceName instance) {
        return Optional.ofNullable(seen.get(instance));
    }

    /** Looks now; one at a time, as two would measure each other. */
    synchronized PreflightView look(InstanceConfiguration instance) {
        PreflightView view = preflight.look(instance);
        seen.put(instance.name(), view);
        return view;
    }
}
