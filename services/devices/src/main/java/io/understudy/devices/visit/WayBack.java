package io.understudy.devices.visit;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.devices.intent.DeviceIntent;
import io.understudy.devices.intent.FactDifference;
import io.understudy.devices.intent.FactDifference.Subject;
import io.understudy.devices.intent.LoginIntent;
import io.understudy.devices.intent.TrapIntent;
import io.understudy.devices.snapshot.ConfigurationDelta;
import io.understudy.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The way back of one push, as text that outlives this process. It holds secrets.
 *
 * @param traps null if the push was not about them
 * @param logins null if the push was not about them
 * @param before in what the device differed; it does so again afterwards
 * @param steps what to tell it, in the words of its kind, in this order
 * @param delta what the push changed; null if an earlier release stored the text
 */
record WayBack(
        TrapIntent traps,
        LoginIntent logins,
        List<FactDifference> before,
        List<List<String>> steps,
        ConfigurationDelta delta) {

    private static final ObjectMapper JSON =
            Json.builder().disable(MapperFeature.AUTO_DETECT_IS_GETTERS).build();

    private static final Set<Subject> TIMERS =
            Set.of(Subject.ANSWER_SECONDS, Subject.TRIES, Subject.QUIET_MINUTES);

    static WayBack of(DeviceIntent intent, Reading found) {
        return new WayBack(
                intent.traps().orElse(null),
                intent.logins().orElse(null),
                found.differences(),
                found.steps(),
                ConfigurationDelta.planned(
                        found.snapshot(), found.steps().stream().flatMap(List::stream).toList()));
    }

    WayBack with(ConfigurationDelta other) {
        return new WayBack(traps, logins, before, steps, other);
    }

    /**
     * Reads what {@link #toText} has written.
     *
     * @throws IllegalArgumentException if it is something else
     */
    static WayBack read(String text) {
        String[] documents = text.split("\n", 2);
        try {
            WayBack way = JSON.readValue(documents[0], WayBack.class);
            return documents.length == 1
                    ? way
                    : way.with(JSON.readValue(documents[1], ConfigurationDelta.class));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("this is not the rollback record of a push", e);
        }
    }

    /**
     * Writes the delta as a second JSON document on its own line. A node with an earlier release
     * rejects unknown fields, but stops reading after the first document.
     */
    String toText() {
        ObjectNode first = JSON.valueToTree(this);
        JsonNode second = first.remove("delta");
        return delta == null ? first.toString() : first + "\n" + second;
    }

    DeviceIntent intent() {
        return new DeviceIntent(Optional.ofNullable(traps), Optional.ofNullable(logins));
    }

    /** Returns whether a device that differs in these ways is as it was before the push. */
    boolean isTaken(List<FactDifference> now) {
        return before.stream().allMatch(old -> now.stream().anyMatch(one -> isSame(old, one)));
    }

    private static boolean isSame(FactDifference old, FactDifference now) {
        return now.subject() == old.subject()
                && now.place().equals(old.place())
                && (!TIMERS.contains(old.subject()) || now.now().equals(old.now()));
    }
}
