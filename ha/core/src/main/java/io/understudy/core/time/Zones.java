package io.understudy.core.time;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Time zones as people write them. */
public final class Zones {

    /** Cities and countries whose zone is called after another city. */
    private static final Map<String, String> CALLED_AFTER_ANOTHER =
            Map.ofEntries(
                    Map.entry("beijing", "Asia/Shanghai"),
                    Map.entry("peking", "Asia/Shanghai"),
                    Map.entry("guangzhou", "Asia/Shanghai"),
                    Map.entry("shenzhen", "Asia/Shanghai"),
                    Map.entry("hangzhou", "Asia/Shanghai"),
                    Map.entry("china", "Asia/Shanghai"),
                    Map.entry("taibei", "Asia/Taipei"),
                    Map.entry("taiwan", "Asia/Taipei"),
                    Map.entry("hongkong", "Asia/Hong_Kong"),
                    Map.entry("busan", "Asia/Seoul"),
                    Map.entry("korea", "Asia/Seoul"),
                    Map.entry("kst", "Asia/Seoul"),
                    Map.entry("osaka", "Asia/Tokyo"),
                    Map.entry("kyoto", "Asia/Tokyo"),
                    Map.entry("jst", "Asia/Tokyo"));

    private Zones() {}

    /** Returns the zone of that name, whatever its capitals; empty if there is none. */
    public static Optional<ZoneId> find(String name) {
        try {
            return Optional.of(ZoneId.of(name));
        } catch (DateTimeException unknown) {
            return ZoneId.getAvailableZoneIds().stream()
                    .filter(name::equalsIgnoreCase)
                    .findFirst()
                    .map(ZoneId::of);
        }
    }

    /** Returns the zone that was probably meant by a name that is none. */
    public static Optional<String> meant(String name) {
        String city = name.substring(name.lastIndexOf('/') + 1).strip().toLowerCase(Locale.ROOT);
        String other = CALLED_AFTER_ANOTHER.get(city.replaceAll("[ _-]", ""));
        String end = "/" + city.replace(' ', '_');
        return other != null
                ? Optional.of(other)
                : ZoneId.getAvailableZoneIds().stream()
                        .filter(id -> id.toLowerCase(Locale.ROOT).endsWith(end))
                        .sorted()
                        .findFirst();
    }
}
