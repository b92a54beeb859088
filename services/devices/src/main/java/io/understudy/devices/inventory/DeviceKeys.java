package io.understudy.devices.inventory;

import io.understudy.devices.intent.HiddenWord;
import io.understudy.devices.push.DeviceKey;
import io.understudy.devices.view.KeySettings;
import io.understudy.part.sheet.FieldFault;
import io.understudy.part.sheet.FieldReader;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Keys to devices: as people enter them, as they are shown, and as a push uses them. */
final class DeviceKeys {

    private static final String SNMP2C = "SNMP2C";
    private static final String SNMP3 = "SNMP3";
    private static final String SSH = "SSH";
    private static final int SHORTEST = 8;
    private static final int LONGEST_PRIVATE_KEY = 20_000;
    private static final Set<String> DIGESTS = Set.of("SHA-256", "SHA-512", "SHA", "MD5");
    private static final Set<String> CIPHERS = Set.of("", "AES", "AES-256", "DES");

    private DeviceKeys() {}

    /**
     * Returns a text that somebody sent back: dots and null leave it as it was. Who types behind
     * the dots wants what is typed.
     */
    static String kept(String wanted, String former) {
        String typed = wanted == null ? "" : wanted.replace("•", "");
        return wanted == null || typed.isEmpty() && !wanted.isEmpty() ? former : typed;
    }

    /** Returns dots for a secret that is there. */
    static String shown(String secret) {
        return new HiddenWord(secret).toString();
    }

    static KeySettings shown(KeySettings key) {
        return new KeySettings(
                key.way(),
                key.user(),
                shown(key.password()),
                key.digest(),
                key.cipher(),
                shown(key.cipherPassword()),
                shown(key.privateKey()),
                shown(key.enablePassword()),
                key.oldAlgorithms());
    }

    /**
     * Returns the key that somebody wants, and adds what is wrong with it.
     *
     * @param wanted null: as it is; so are its fields if the way stays
     */
    static KeySettings read(KeySettings wanted, KeySettings former, FieldReader reader) {
        if (wanted == null) {
            return former;
        }
        KeySettings before = text(wanted.way()).equals(former.way()) ? former : KeySettings.NONE;
        KeySettings key =
                new KeySettings(
                        text(wanted.way()),
                        text(reader.text("user", kept(wanted.user(), before.user()))),
                        kept(wanted.password(), before.password()),
                        text(kept(wanted.digest(), before.digest())),
                        text(kept(wanted.cipher(), before.cipher())),
                        kept(wanted.cipherPassword(), before.cipherPassword()),
                        kept(wanted.privateKey(), before.privateKey()),
                        kept(wanted.enablePassword(), before.enablePassword()),
                        Objects.requireNonNullElse(wanted.oldAlgorithms(), before.oldAlgorithms()));
        reader.secret("password", key.password());
        reader.secret("cipherPassword", key.cipherPassword());
        reader.secret("enablePassword", key.enablePassword());
        switch (key.way()) {
            case "" -> {
                return KeySettings.NONE;
            }
            case SNMP2C -> need(reader, "password", key.password());
            case SNMP3 -> checkSnmp(key, reader);
            case SSH -> checkShell(key, reader);
            default -> reader.add("way", FieldFault.NOT_OFFERED, key.way());
        }
        return key;
    }

    private static String text(String value) {
        return value == null ? "" : value.strip();
    }

    private static void need(FieldReader reader, String field, String value) {
        if (value.isEmpty()) {
            reader.add(field, FieldFault.MISSING, "");
        }
    }

    private static void checkSnmp(KeySettings key, FieldReader reader) {
        need(reader, "user", key.user());
        if (!DIGESTS.contains(key.digest())) {
            reader.add("digest", FieldFault.NOT_OFFERED, key.digest());
        }
        if (!CIPHERS.contains(key.cipher())) {
            reader.add("cipher", FieldFault.NOT_OFFERED, key.cipher());
        }
        if (key.password().length() < SHORTEST) {
            reader.add("password", FieldFault.TOO_SHORT, "");
        }
        if (!key.cipher().isEmpty() && key.cipherPassword().length() < SHORTEST) {
            reader.add("cipherPassword", FieldFault.TOO_SHORT, "");
        }
    }

    private static void checkShell(KeySettings key, FieldReader reader) {
        need(reader, "user", key.user());
        if (key.privateKey().isEmpty()) {
            need(reader, "password", key.password());
        } else if (key.privateKey().length() > LONGEST_PRIVATE_KEY
                || !key.privateKey().contains("PRIVATE KEY-----")) {
            reader.add("privateKey", FieldFault.NO_KEY, "");
        }
    }

    /** Returns the key as a push uses it; empty for none. */
    static Optional<DeviceKey> usable(KeySettings key, String hostKey) {
        return switch (key.way()) {
            case SNMP2C -> Optional.of(new DeviceKey.SnmpCommunity(new HiddenWord(key.password())));
            case SNMP3 ->
                    Optional.of(
                            new DeviceKey.SnmpUser(
                                    key.user(),
                                    key.digest(),
                                    new HiddenWord(key.password()),
                                    key.cipher(),
                                    new HiddenWord(key.cipherPassword())));
            case SSH ->
                    Optional.of(
                            new DeviceKey.ShellUser(
                                    key.user(),
                                    new HiddenWord(key.password()),
                                    new HiddenWord(key.privateKey()),
                                    new HiddenWord(key.enablePassword()),
                                    hostKey,
                                    key.oldAlgorithms()));
            default -> Optional.empty();
        };
    }

    /** Returns whether such a key is for SNMP. */
    static boolean isSnmp(KeySettings key) {
        return key.way().startsWith("SNMP");
    }
}
