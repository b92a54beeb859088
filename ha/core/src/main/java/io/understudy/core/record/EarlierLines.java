package io.understudy.core.record;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Knows the decisions that version 0.1 recorded: its rules were others, so they cannot be taken
 * again. Lines name no version. One with the whole situation shows it by its fields, and the lines
 * of that node and instance that follow go on from it.
 */
public final class EarlierLines {

    private static final Set<String> TYPES =
            Set.of("LeaseWritten", "LeaseUnknown", "PeerLetGo", "WriteLease", "LeadHere");

    /** Events that both versions have, with the field that only 0.1 wrote. */
    private static final Map<String, String> FIELDS =
            Map.of("LeaseRead", "record", "PeerContact", "asked");

    private final Set<String> earlier = new HashSet<>();
    private int count;

    /** Returns whether version 0.1 recorded a line; it is given every line, in their order. */
    public boolean take(Map<String, ?> line) {
        String key = line.get("node") + "/" + line.get("instance");
        if (line.get("before") instanceof Map<?, ?> before) {
            if (before.containsKey("storeAnswers")) {
                earlier.add(key);
            } else {
                earlier.remove(key);
            }
        } else if (isEarlier(line.get("event")) || isEarlier(line.get("effects"))) {
            // A file may begin between two whole situations.
            earlier.add(key);
        }
        boolean taken = earlier.contains(key);
        count += taken ? 1 : 0;
        return taken;
    }

    /** Returns how many of the lines version 0.1 recorded. */
    public int count() {
        return count;
    }

    private static boolean isEarlier(Object tree) {
        if (tree instanceof List<?> list) {
            return list.stream().anyMatch(EarlierLines::isEarlier);
        }
        return tree instanceof Map<?, ?> map
                && map.get(Tree.TYPE) instanceof String type
                && (TYPES.contains(type)
                        || (FIELDS.containsKey(type) && map.containsKey(FIELDS.get(type))));
    }
}
