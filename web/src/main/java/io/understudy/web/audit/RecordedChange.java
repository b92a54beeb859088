package io.understudy.web.audit;

import com.fasterxml.jackson.core.type.TypeReference;
import io.understudy.json.Json;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Has the record of a change name only the fields that differ. */
public final class RecordedChange {

    private RecordedChange() {}

    /**
     * Notes what was before a change and what is after it; either may be null.
     *
     * @param secret which secret was set; empty for none
     */
    public static void note(
            HttpServletRequest request, Object before, Object after, String secret) {
        Map<String, Object> former = fields(before);
        Map<String, Object> next = fields(after);
        if (next.getOrDefault("name", former.get("name")) instanceof String name) {
            AuditNote.name(request, name);
        }
        Map<String, Object> same = new TreeMap<>(former);
        same.entrySet().removeIf(e -> !Objects.equals(e.getValue(), next.get(e.getKey())));
        former.keySet().removeAll(same.keySet());
        next.keySet().removeAll(same.keySet());
        if (!secret.isEmpty()) {
            next.put(secret, AuditNote.CHANGED);
        }
        AuditNote.change(request, words(former), words(next));
    }

    private static Map<String, Object> fields(Object one) {
        Map<String, Object> all =
                one == null
                        ? new TreeMap<>()
                        : new TreeMap<>(
                                Json.STRICT.convertValue(
                                        one, new TypeReference<Map<String, Object>>() {}));
        all.values().removeIf(Objects::isNull);
        all.remove("version");
        return all;
    }

    private static String words(Map<String, Object> fields) {
        return fields.entrySet().stream()
                .map(e -> e.getKey() + "=" + e.getValue())
                .collect(Collectors.joining(", "));
    }
}
