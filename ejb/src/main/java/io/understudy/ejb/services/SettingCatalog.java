package io.understudy.ejb.services;

import io.understudy.ejb.services.Setting.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The settings of each service, in the order of its form. Their labels are in the bundles. */
final class SettingCatalog {

    /** Whether RADIUS gets its certificate. The service itself has no such key. */
    static final String PEAP = "radius.peap";

    static final String DOMAIN = "presence.domain";

    /** {@code file.NAME} is the file NAME beside the proxy file, for a home server's secret. */
    static final String EXTRA_FILE = "file.";

    private static final List<Setting> RADIUS =
            new Builder()
                    .section("network")
                    .add("radius.addresses", Kind.TEXT)
                    .add("radius.active-addresses", Kind.TEXT)
                    .add("radius.auth-port", Kind.NUMBER, "1812")
                    .add("radius.acct-port", Kind.NUMBER, "1813")
                    .add("tacacs.port", Kind.NUMBER)
                    .add("radius.limit-per-device", Kind.NUMBER, "5000")
                    .add("radius.session-attributes", Kind.TEXT)
                    .section("rules")
                    .add("radius.realms", Kind.TEXT)
                    .choice("radius.ignore-case", "no", "yes")
                    .add("radius.default-profile", Kind.TEXT)
                    .add("radius.pool-lease-seconds", Kind.NUMBER, "86400")
                    .add("radius.dictionary-directory", Kind.HOST_PATH)
                    .section("eap")
                    .choice(PEAP, "off", "on")
                    .add("radius.certificate-file", Kind.CERTIFICATES)
                    .add("radius.certificate-key-file", Kind.PRIVATE_KEY)
                    .add("radius.user-authority-file", Kind.CERTIFICATES)
                    .add("radius.user-crl-files", Kind.HOST_PATH)
                    .choice("radius.tls-max-version", "1.3", "1.2")
                    .choice("radius.inner-eap-method", "mschapv2", "gtc")
                    .section("directory")
                    .add("directory.servers", Kind.TEXT)
                    .add("directory.authority-file", Kind.CERTIFICATES)
                    .add("directory.reader", Kind.TEXT)
                    .add("directory.password-file", Kind.PASSWORD)
                    .add("directory.base", Kind.TEXT)
                    .add("directory.name-attributes", Kind.TEXT, "sAMAccountName")
                    .add("directory.groups", Kind.TEXT)
                    .add("directory.ntlm-auth", Kind.COMMAND)
                    .section("proxy")
                    .add("radius.proxy-file", Kind.CONFIGURATION_FILE)
                    .add("radius.federation-clients", Kind.TEXT)
                    .add("radsec.port", Kind.NUMBER)
                    .add("radsec.certificate-file", Kind.CERTIFICATES)
                    .add("radsec.certificate-key-file", Kind.PRIVATE_KEY)
                    .add("radsec.authority-file", Kind.CERTIFICATES)
                    .add("radsec.crl-files", Kind.HOST_PATH)
                    .add("radsec.client-names", Kind.TEXT)
                    .section("storage")
                    .add("radius.max-users", Kind.NUMBER, "1500000")
                    .add("radius.accounting-retention-days", Kind.TEXT, "off")
                    .add("radius.login-retention-days", Kind.TEXT, "off")
                    .add("tacacs.command-retention-days", Kind.TEXT, "off")
                    .add("radius.table-warning-mb", Kind.NUMBER, "5000")
                    .choice("radius.encrypt-secrets", "own", "all", "none")
                    .add("radius.key-file", Kind.DATA_KEY)
                    .build();

    private static final List<Setting> DEVICES =
            new Builder()
                    .section("general")
                    .add("devices.check-at", Kind.TEXT, "02:30")
                    .add("devices.templates", Kind.HOST_PATH)
                    .section("storage")
                    .add("devices.key-file", Kind.DATA_KEY)
                    .build();

    private static final List<Setting> LICENCES =
            new Builder()
                    .section("general")
                    .add("licences.grace-days", Kind.NUMBER, "90")
                    .add("licences.lapse-days", Kind.NUMBER, "90")
                    .add("licences.synchronise-minutes", Kind.NUMBER, "60")
                    .add("licences.class", Kind.TEXT)
                    .add("licences.host-file", Kind.HOST_PATH)
                    .section("network")
                    .add("licences.port", Kind.NUMBER, "8444")
                    .add("licences.addresses", Kind.TEXT)
                    .add("licences.active-addresses", Kind.TEXT)
                    .section("storage")
                    .add("licences.key-file", Kind.DATA_KEY)
                    .build();

    private static final List<Setting> PRESENCE =
            new Builder()
                    .section("general")
                    .add(DOMAIN, Kind.TEXT)
                    .add("presence.certificate-file", Kind.CERTIFICATES_AND_KEY)
                    .add("presence.logins-per-second", Kind.NUMBER, "1000")
                    .add("presence.upgrade-command", Kind.COMMAND)
                    .add("presence.ejabberd-prefix", Kind.HOST_PATH)
                    .add("presence.tables-file", Kind.HOST_PATH)
                    .section("network")
                    .add("presence.address", Kind.TEXT, "0.0.0.0")
                    .add("presence.port", Kind.NUMBER, "5222")
                    .add("presence.link-port", Kind.NUMBER, "22004")
                    .add("presence.home-addresses", Kind.TEXT)
                    .add("presence.web-port", Kind.TEXT, "5443")
                    .add("presence.upload-url", Kind.TEXT)
                    .add("presence.push-services", Kind.TEXT)
                    .add("presence.s2s-port", Kind.NUMBER, "5269")
                    .section("directory")
                    .add("directory.url", Kind.TEXT)
                    .add("directory.base", Kind.TEXT)
                    .add("directory.attribute", Kind.TEXT, "uid")
                    .add("directory.reader", Kind.TEXT)
                    .add("directory.password-file", Kind.PASSWORD)
                    .add("directory.authority-file", Kind.CERTIFICATES)
                    .section("storage")
                    .add("presence.archive-retention-days", Kind.TEXT, "365")
                    .add("presence.upload-max-mb", Kind.NUMBER, "50")
                    .add("presence.upload-total-mb", Kind.NUMBER, "5000")
                    .add("presence.upload-retention-days", Kind.NUMBER, "30")
                    .add("presence.key-file", Kind.DATA_KEY)
                    .build();

    private SettingCatalog() {}

    static List<Setting> of(ServiceType type) {
        return switch (type) {
            case RADIUS -> RADIUS;
            case DEVICES -> DEVICES;
            case LICENCES -> LICENCES;
            case PRESENCE -> PRESENCE;
        };
    }

    static Optional<Setting> find(ServiceType type, String key) {
        if (type == ServiceType.RADIUS && key.matches("file\\.\\w[\\w.-]{0,63}")) {
            return Optional.of(new Setting(key, "proxy", Kind.PASSWORD, "", List.of()));
        }
        return of(type).stream().filter(setting -> setting.key().equals(key)).findFirst();
    }

    private static final class Builder {

        private final List<Setting> settings = new ArrayList<>();
        private String section = "";

        Builder section(String name) {
            section = name;
            return this;
        }

        Builder add(String key, Kind kind) {
            return add(key, kind, "");
        }

        Builder add(String key, Kind kind, String defaultValue) {
            settings.add(new Setting(key, section, kind, defaultValue, List.of()));
            return this;
        }

        /** The first choice is the default. */
        Builder choice(String key, String... choices) {
            settings.add(new Setting(key, section, Kind.CHOICE, choices[0], List.of(choices)));
            return this;
        }

        List<Setting> build() {
            return List.copyOf(settings);
        }
    }
}
