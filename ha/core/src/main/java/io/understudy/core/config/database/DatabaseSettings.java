package io.understudy.core.config.database;

import io.understudy.core.config.parse.Problem;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.text.Nearest;
import io.understudy.text.Phrase;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.stream.Collectors;

/**
 * The PostgreSQL parameters that a group file may set for both nodes. Those that Understudy sets
 * for replication and safety are excluded.
 */
public final class DatabaseSettings {

    private static final String TABLE = "io.understudy.core.config.database.postgresql";

    private static final Map<String, DatabaseSetting> KNOWN = known();

    /** Settings by name; reports unknown names and values that do not fit. */
    public static final ValueType<Map<String, String>> KIND =
            ValueType.TEXT_MAP.checked(DatabaseSettings::check);

    private DatabaseSettings() {}

    /** Returns the allowed parameters by name. */
    public static Map<String, DatabaseSetting> all() {
        return KNOWN;
    }

    private static void check(Section database, String key, Map<String, String> settings) {
        settings.forEach(
                (name, value) -> {
                    DatabaseSetting setting = KNOWN.get(name);
                    if (setting == null) {
                        database.problems().add(unknown(database.path(key + "." + name), name));
                    } else if (!setting.fits(value)) {
                        database.report(key + "." + name, Phrase.of("is", value), setting.mend());
                    }
                });
    }

    private static Problem unknown(String path, String name) {
        return new Problem(
                path,
                Phrase.of("no-setting"),
                Nearest.to(name, KNOWN.keySet())
                        .map(nearest -> Phrase.of("write-or-remove", nearest))
                        .orElse(Phrase.of("remove-setting")));
    }

    private static Map<String, DatabaseSetting> known() {
        ResourceBundle table = ResourceBundle.getBundle(TABLE, Locale.ROOT);
        return table.keySet().stream()
                .map(name -> DatabaseSetting.parse(name, table.getString(name)))
                .collect(Collectors.toUnmodifiableMap(DatabaseSetting::name, s -> s));
    }
}
