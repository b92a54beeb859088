package io.understudy.devices.job;

import io.understudy.devices.intent.FactDifference;
import io.understudy.devices.intent.FactDifference.Subject;
import io.understudy.devices.push.DeviceComparison;
import io.understudy.devices.push.PushTrouble;
import io.understudy.devices.push.PushTrouble.Cause;
import io.understudy.devices.push.PushWarning;
import io.understudy.devices.view.DeviceCheck;
import io.understudy.devices.view.DeviceFact;
import io.understudy.devices.view.DeviceTrouble;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The results of pushes and comparisons, as they are kept and shown. */
final class Findings {

    private static final Set<Subject> SERVERS = Set.of(Subject.LOGIN_SERVER, Subject.TRAP_RECEIVER);

    /** Causes that say nothing about other devices of the kind. */
    private static final Set<String> OWN_MATTERS =
            Set.of(
                    Cause.NOT_REACHED.name(),
                    Cause.HOST_KEY_NEW.name(),
                    Cause.HOST_KEY_CHANGED.name(),
                    Cause.IN_USE.name());

    private Findings() {}

    static boolean isOwnMatter(DeviceTrouble trouble) {
        return trouble != null && OWN_MATTERS.contains(trouble.cause());
    }

    /** Returns the trouble with a device whose group says nothing. */
    static DeviceTrouble noIntent() {
        return new DeviceTrouble(
                "NO_INTENT", Map.of(), "Its group defines no servers: enter the servers there.");
    }

    /** Returns the trouble with a device whose secret in RADIUS no shell would read as it is. */
    static DeviceTrouble unsafeSecret() {
        return new DeviceTrouble(
                "UNSAFE_SECRET",
                Map.of(),
                "Its RADIUS secret has characters that cannot be sent to a device: change"
                        + " it in its RADIUS client entry.");
    }

    static List<DeviceFact> facts(List<FactDifference> differences) {
        return differences.stream()
                .map(
                        one ->
                                new DeviceFact(
                                        one.subject().name(), one.place(), one.now(), one.wanted()))
                .toList();
    }

    static DeviceCheck check(DeviceComparison comparison, Instant at) {
        return new DeviceCheck(
                at.toString(),
                comparison.differences().stream()
                        .filter(one -> SERVERS.contains(one.subject()))
                        .filter(one -> one.now().isEmpty() && !one.wanted().isEmpty())
                        .map(FactDifference::place)
                        .distinct()
                        .toList(),
                facts(comparison.differences()),
                comparison.preview(),
                comparison.returnsByItself(),
                comparison.unsaved(),
                comparison.trouble().map(PushTrouble::shown).orElse(null),
                comparison.warnings().stream().map(PushWarning::shown).toList());
    }

    static DeviceCheck troubled(DeviceTrouble trouble, Instant at) {
        return new DeviceCheck(
                at.toString(), List.of(), List.of(), List.of(), false, false, trouble, List.of());
    }

    /** Returns the word for how a device was found. */
    static String state(DeviceCheck check) {
        if (check.trouble() != null) {
            return "TROUBLE";
        }
        return check.differences().isEmpty()
                ? "AS_WANTED"
                : check.missing().isEmpty() ? "DIFFERS" : "ONE_SERVER";
    }
}
