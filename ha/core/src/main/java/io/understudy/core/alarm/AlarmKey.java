package io.understudy.core.alarm;

import io.understudy.core.view.AlarmView;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** Identifies an alarm. Each part but the code may be null. */
public record AlarmKey(String code, String instance, String node, String object) {

    /** Codes that are levels of one condition: a change of level continues the same alarm. */
    private static final Map<String, String> FIRST_LEVEL =
            Map.of(
                    "VOLUME_SERIOUS", "VOLUME_WARNING",
                    "VOLUME_CRITICAL", "VOLUME_WARNING",
                    "DATABASE_CONNECTIONS_EXHAUSTED", "DATABASE_CONNECTIONS_LOW");

    private static final int ID_LENGTH = 8;

    /** Returns the key of a listed alarm. */
    public static AlarmKey of(AlarmView alarm) {
        return new AlarmKey(alarm.code(), alarm.instance(), alarm.node(), alarm.object());
    }

    /** Returns whether a code is that of an instance's situation, and not of a check's fault. */
    public static boolean isSituation(String code) {
        return Character.isLowerCase(code.charAt(0));
    }

    /** Returns the key as a text that ends with the instance. */
    public String path() {
        return String.join(
                "/",
                FIRST_LEVEL.getOrDefault(code, code),
                Objects.toString(node, ""),
                Objects.toString(object, ""),
                Objects.toString(instance, ""));
    }

    /** Returns a short form that is safe in a command, a URL and an OID. */
    String id() {
        return UUID.nameUUIDFromBytes(path().getBytes(StandardCharsets.UTF_8))
                .toString()
                .substring(0, ID_LENGTH);
    }
}
