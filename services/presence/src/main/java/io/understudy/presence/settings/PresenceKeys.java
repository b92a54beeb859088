package io.understudy.presence.settings;

import io.understudy.part.settings.Setting;
import io.understudy.part.settings.Setting.Kind;
import io.understudy.part.settings.SettingCatalog;

/** The settings of the presence service. */
public final class PresenceKeys {

    public static final SettingCatalog ALL = new SettingCatalog();

    public static final Setting DOMAIN = ALL.section("general").text("presence.domain");
    public static final Setting CERTIFICATE =
            ALL.add("presence.certificate-file", Kind.CERTIFICATES_AND_KEY);
    public static final Setting CONTACT_GROUP =
            ALL.text("presence.default-contact-group", "Everyone");
    public static final Setting LOGIN_RATE =
            ALL.number("presence.logins-per-second", 1000, 100_000);
    public static final Setting UPGRADE_COMMAND = ALL.add("presence.upgrade-command", Kind.COMMAND);
    public static final Setting PREFIX = ALL.add("presence.ejabberd-prefix", Kind.HOST_PATH);
    public static final Setting TABLES = ALL.add("presence.tables-file", Kind.HOST_PATH);
    public static final Setting ADDRESS =
            ALL.section("network").text("presence.address", "0.0.0.0");
    public static final Setting PORT = ALL.port("presence.port", 5222);
    public static final Setting LINK_PORT = ALL.port("presence.link-port", 22_004);
    public static final Setting HOME_ADDRESSES = ALL.text("presence.home-addresses");
    public static final Setting WEB_PORT = ALL.numberOrOff("presence.web-port", "5443", 65_535);
    public static final Setting UPLOAD_URL = ALL.text("presence.upload-url");
    public static final Setting PUSH_SERVICES = ALL.text("presence.push-services");
    public static final Setting S2S_PORT = ALL.port("presence.s2s-port", 5269);
    public static final Setting LDAP_URL = ALL.section("directory").text("directory.url");
    public static final Setting LDAP_BASE = ALL.text("directory.base");
    public static final Setting LDAP_ATTRIBUTE = ALL.text("directory.attribute", "uid");
    public static final Setting LDAP_READER = ALL.text("directory.reader");
    public static final Setting LDAP_PASSWORD = ALL.add("directory.password-file", Kind.PASSWORD);
    public static final Setting LDAP_CA = ALL.add("directory.authority-file", Kind.CERTIFICATES);
    public static final Setting LDAP_SYNC = ALL.numberOrOff("directory.sync-minutes", "15", 10_080);
    public static final Setting ARCHIVE_DAYS =
            ALL.section("storage").numberOrOff("presence.archive-retention-days", "365", 36_500);
    public static final Setting UPLOAD_MAX = ALL.number("presence.upload-max-mb", 50, 1024);
    public static final Setting UPLOAD_TOTAL =
            ALL.number("presence.upload-total-mb", 5000, 10_000_000);
    public static final Setting UPLOAD_DAYS =
            ALL.number("presence.upload-retention-days", 30, 36_500);
    public static final Setting KEY_FILE = ALL.add("presence.key-file", Kind.DATA_KEY);

    private PresenceKeys() {}
}
