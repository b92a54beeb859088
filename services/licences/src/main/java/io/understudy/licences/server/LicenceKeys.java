package io.understudy.licences.server;

import io.understudy.part.settings.Setting;
import io.understudy.part.settings.Setting.Kind;
import io.understudy.part.settings.SettingCatalog;

/** The settings of the licence server. */
public final class LicenceKeys {

    public static final SettingCatalog ALL = new SettingCatalog();

    public static final Setting GRACE =
            ALL.section("general").number("licences.grace-days", 90, 3650);
    public static final Setting LAPSE = ALL.number("licences.lapse-days", 90, 3650);
    public static final Setting SYNCHRONISE =
            ALL.number("licences.synchronise-minutes", 60, 43_200);
    public static final Setting CLASS = ALL.text("licences.class");
    public static final Setting HOST_FILE = ALL.add("licences.host-file", Kind.HOST_PATH);
    public static final Setting PORT = ALL.section("network").port("licences.port", 8444);
    public static final Setting ADDRESSES = ALL.text("licences.addresses");
    public static final Setting ACTIVE_ADDRESSES = ALL.text("licences.active-addresses");
    public static final Setting KEY_FILE =
            ALL.section("storage").add("licences.key-file", Kind.DATA_KEY);

    private LicenceKeys() {}
}
