package io.understudy.node.recovery;

import io.understudy.core.alarm.Fault;
import io.understudy.core.alarm.Severity;
import java.time.Duration;
import java.util.List;

/** Reports each {@code --accept-loss} that has been neither used nor ended. */
public final class ConsentCheck {
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    private ConsentCheck() {}

    public static List<Fault> faults(Recoveries recoveries) {
        return recoveries.loops().values().stream()
                .filter(loop -> loop.situation().hasPendingConsent())
                .map(InstanceLoop::settings)
                .map(
                        one ->
                                Fault.of(
                                                "LOSS_CONSENT_PENDING",
                                                Severity.WARNING,
                                                one.instance(),
                                                one.self(),
                                                one.peer())
                                        .inInstance(one.instance().value())
                                        .onNode(one.self().value()))
                .toList();
    }
}
