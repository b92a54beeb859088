package io.understudy.ejb.services;

import io.understudy.core.config.parse.Checked;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.config.parse.SavedText;
import io.understudy.node.face.InvalidConfigurationException;
import io.understudy.part.settings.Setting;
import io.understudy.part.settings.Setting.Kind;
import io.understudy.pki.Pem;
import io.understudy.text.Phrase;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Cleans entered values and checks their form. What they mean is checked by the service's own
 * parser, in {@link HostCheck}. No message contains the content of an uploaded file.
 */
final class SettingValues {

    private static final int MAX_FILE_KIB = 64;
    private static final int MAX_TEXT = 8192;
    private static final String BINARY = "base64:";
    private static final byte DER_SEQUENCE = 0x30;

    private SettingValues() {}

    /** Returns {@code current} with the changes applied; a null or blank value removes its key. */
    static Map<String, String> merge(
            ServiceType type, Map<String, String> current, Map<String, String> changes)
            throws InvalidConfigurationException {
        Map<String, String> merged = new TreeMap<>(current);
        List<Problem> problems = new ArrayList<>();
        for (Map.Entry<String, String> change : changes.entrySet()) {
            try {
                Setting setting = known(type, change.getKey());
                if (change.getValue() == null || change.getValue().isBlank()) {
                    merged.remove(setting.key());
                } else {
                    merged.put(setting.key(), clean(setting, change.getValue()));
                }
            } catch (InvalidConfigurationException e) {
                problems.addAll(e.problems());
            }
        }
        if (!problems.isEmpty()) {
            throw new InvalidConfigurationException(problems);
        }
        return merged;
    }

    private static Setting known(ServiceType type, String key)
            throws InvalidConfigurationException {
        Optional<Setting> setting = FormSettings.find(type, key);
        if (setting.isEmpty()) {
            throw invalid(
                    key,
                    Phrase.of("services.unknown-key", type.id()),
                    Phrase.of("services.unknown-key.next", type.id()));
        }
        return setting.get();
    }

    private static String clean(Setting setting, String value)
            throws InvalidConfigurationException {
        if (setting.isUploaded()) {
            return fileText(setting, value);
        }
        String text = value.strip();
        if (text.length() > MAX_TEXT || text.chars().anyMatch(Character::isISOControl)) {
            throw invalid(
                    setting.key(),
                    Phrase.of("services.not-one-line", MAX_TEXT),
                    Phrase.of("services.correct"));
        }
        if (setting.key().equals(FormSettings.PEAP) && !setting.choices().contains(text)) {
            throw invalid(
                    setting.key(),
                    Phrase.of("services.not-a-choice", String.join(", ", setting.choices())),
                    Phrase.of("services.correct"));
        }
        if (setting.kind() == Kind.HOST_PATH && !paths(text).allMatch(p -> p.startsWith("/"))) {
            throw invalid(
                    setting.key(),
                    Phrase.of("services.not-absolute"),
                    Phrase.of("services.correct"));
        }
        return text;
    }

    /** Splits the value of a {@link Kind#HOST_PATH}. */
    static Stream<String> paths(String value) {
        return Stream.of(value.split(",")).map(String::strip);
    }

    /** Returns the same text for a file, whatever its encoding and line ends. */
    private static String fileText(Setting setting, String value)
            throws InvalidConfigurationException {
        byte[] bytes = bytes(setting, value);
        if (bytes.length > MAX_FILE_KIB * 1024) {
            throw invalid(
                    setting.key(),
                    Phrase.of("services.file-too-large", MAX_FILE_KIB),
                    Phrase.of("services.file-too-large.next"));
        }
        // The long form of a DER length is never text.
        if (setting.kind() == Kind.CERTIFICATES
                && bytes.length > 1
                && bytes[0] == DER_SEQUENCE
                && bytes[1] < 0) {
            return Pem.encode("CERTIFICATE", bytes);
        }
        Checked<String> read = SavedText.read(bytes);
        if (!read.isGood()) {
            Problem problem = read.problems().get(0);
            throw invalid(setting.key(), Phrase.of("services.not-text"), problem.mend());
        }
        String text = read.orThrow().replace("\r\n", "\n");
        return switch (setting.kind()) {
            case DATA_KEY -> dataKey(setting, text.strip());
            case PASSWORD -> text.lines().findFirst().orElse("") + "\n";
            default -> text.stripTrailing() + "\n";
        };
    }

    private static byte[] bytes(Setting setting, String value)
            throws InvalidConfigurationException {
        if (!value.startsWith(BINARY)) {
            return value.getBytes(StandardCharsets.UTF_8);
        }
        try {
            return Base64.getDecoder().decode(value.substring(BINARY.length()).strip());
        } catch (IllegalArgumentException e) {
            throw invalid(
                    setting.key(), Phrase.of("services.not-base64"), Phrase.of("services.correct"));
        }
    }

    private static String dataKey(Setting setting, String text)
            throws InvalidConfigurationException {
        // Any text does as the cookie between the presence servers.
        boolean anyText = setting.key().equals(ServiceType.PRESENCE.keySetting());
        if (anyText ? text.isEmpty() : !text.matches("[A-Za-z0-9+/]{43}=?")) {
            throw invalid(
                    setting.key(), Phrase.of("services.not-a-key"), Phrase.of("services.correct"));
        }
        return text + "\n";
    }

    static InvalidConfigurationException invalid(String field, Phrase problem, Phrase next) {
        return new InvalidConfigurationException(List.of(new Problem(field, problem, next)));
    }
}
