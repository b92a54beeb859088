package io.understudy.ejb.services;

import io.understudy.aaa.settings.RadiusKeys;
import io.understudy.devices.server.DeviceKeys;
import io.understudy.ejb.services.SettingsView.FieldType;
import io.understudy.licences.server.LicenceKeys;
import io.understudy.part.settings.Setting;
import io.understudy.part.settings.SettingCatalog;
import io.understudy.presence.settings.PresenceKeys;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings in a service's form: those that the service declares, and two of the node. */
final class FormSettings {

    /** Whether RADIUS gets its certificate. The service itself has no such key. */
    static final String PEAP = "radius.peap";

    /** {@code file.NAME} is the file NAME beside the proxy file, for a home server's secret. */
    static final String EXTRA_FILE = "file.";

    private FormSettings() {}

    static List<Setting> of(ServiceType type) {
        SettingCatalog catalog =
                switch (type) {
                    case RADIUS -> RadiusKeys.ALL;
                    case DEVICES -> DeviceKeys.ALL;
                    case LICENCES -> LicenceKeys.ALL;
                    case PRESENCE -> PresenceKeys.ALL;
                };
        Setting peap = new SettingCatalog().section("eap").choice(PEAP, "off", "on");
        return catalog.all().stream()
                .filter(setting -> !setting.section().isEmpty())
                .flatMap(
                        setting ->
                                setting.equals(RadiusKeys.CERTIFICATE)
                                        ? Stream.of(peap, setting)
                                        : Stream.of(setting))
                .toList();
    }

    static Optional<Setting> find(ServiceType type, String key) {
        if (type == ServiceType.RADIUS && key.matches("file\\.\\w[\\w.-]{0,63}")) {
            return Optional.of(
                    new SettingCatalog().section("proxy").add(key, Setting.Kind.PASSWORD));
        }
        return of(type).stream().filter(setting -> setting.key().equals(key)).findFirst();
    }

    static FieldType fieldType(Setting setting) {
        return switch (setting.kind()) {
            case TEXT, NUMBER_OR_OFF, COMMAND, HOST_PATH -> FieldType.TEXT;
            case NUMBER -> FieldType.NUMBER;
            case CHOICE -> FieldType.CHOICE;
            case PASSWORD -> FieldType.SECRET;
            case CERTIFICATES, CONFIGURATION_FILE -> FieldType.FILE;
            case DATA_KEY, PRIVATE_KEY, CERTIFICATES_AND_KEY -> FieldType.SECRET_FILE;
        };
    }
}
