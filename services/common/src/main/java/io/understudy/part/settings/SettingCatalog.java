package io.understudy.part.settings;

import io.understudy.part.settings.Setting.Kind;
import java.util.ArrayList;
import java.util.List;

/** Collects the settings of one service while its class of keys is initialized, in form order. */
public final class SettingCatalog {

    private static final int MAX_PORT = 65_535;

    private final List<Setting> settings = new ArrayList<>();
    private String section = "";

    /** Puts the following settings under a heading. */
    public SettingCatalog section(String name) {
        section = name;
        return this;
    }

    public Setting add(String key, Kind kind) {
        return add(key, kind, "", 0, List.of());
    }

    public Setting text(String key) {
        return text(key, "");
    }

    public Setting text(String key, String defaultValue) {
        return add(key, Kind.TEXT, defaultValue, 0, List.of());
    }

    public Setting number(String key, int defaultValue, int max) {
        return add(key, Kind.NUMBER, Integer.toString(defaultValue), max, List.of());
    }

    public Setting numberOrOff(String key, String defaultValue, int max) {
        return add(key, Kind.NUMBER_OR_OFF, defaultValue, max, List.of());
    }

    public Setting port(String key, int defaultValue) {
        return number(key, defaultValue, MAX_PORT);
    }

    /** Declares a port that is closed unless it is set. */
    public Setting optionalPort(String key) {
        return add(key, Kind.NUMBER, "", MAX_PORT, List.of());
    }

    /** Declares a choice whose first value is the default. */
    public Setting choice(String key, String... choices) {
        return add(key, Kind.CHOICE, choices[0], 0, List.of(choices));
    }

    public List<Setting> all() {
        return List.copyOf(settings);
    }

    private Setting add(String key, Kind kind, String defaultValue, int max, List<String> choices) {
        Setting setting = new Setting(key, section, kind, defaultValue, max, choices);
        settings.add(setting);
        return setting;
    }
}
