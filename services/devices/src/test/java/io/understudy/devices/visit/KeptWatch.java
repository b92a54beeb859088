package io.understudy.devices.visit;

import io.understudy.devices.push.PushStep;
import io.understudy.devices.push.PushWatch;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Keeps what a push says of itself. */
final class KeptWatch implements PushWatch {

    final List<PushStep> steps = new CopyOnWriteArrayList<>();
    volatile String wayBack = "";
    volatile boolean wasCut;
    volatile Consumer<PushStep> onStep = step -> {};
    private final Optional<LoginSight> sight;

    KeptWatch() {
        this(null);
    }

    /**
     * @param sight null where no logins can be seen
     */
    KeptWatch(LoginSight sight) {
        this.sight = Optional.ofNullable(sight);
    }

    @Override
    public void reached(PushStep step) {
        steps.add(step);
        onStep.accept(step);
    }

    @Override
    public boolean wasCut() {
        return wasCut;
    }

    @Override
    public void willChange(String kept) {
        wayBack = kept;
    }

    @Override
    public void didChange(String kept) {
        wayBack = kept;
    }

    @Override
    public Optional<LoginSight> logins() {
        return sight;
    }
}
