package io.understudy.devices.server;

import io.understudy.part.settings.Setting;
import io.understudy.part.settings.Setting.Kind;
import io.understudy.part.settings.SettingCatalog;

/** The settings of the device service. */
public final class DeviceKeys {

    public static final SettingCatalog ALL = new SettingCatalog();

    public static final Setting CHECK_AT = ALL.section("general").text("devices.check-at", "02:30");
    public static final Setting TEMPLATES = ALL.add("devices.templates", Kind.HOST_PATH);
    public static final Setting KEY_FILE =
            ALL.section("storage").add("devices.key-file", Kind.DATA_KEY);

    private DeviceKeys() {}
}
