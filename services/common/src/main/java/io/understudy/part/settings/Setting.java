package io.understudy.part.settings;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The declaration of a setting of a built-in service. The service's parser, the console's form and
 * {@code docs/reference/service-settings.md} all derive from it. Its label is the message {@code
 * services.setting.KEY}.
 *
 * @param key as in the service's properties file
 * @param section the heading under which forms show it; empty if only a properties file can have it
 * @param defaultValue empty if there is none, or if the service computes it
 * @param max the highest value of a number; the lowest is 1
 */
public record Setting(
        String key, String section, Kind kind, String defaultValue, int max, List<String> choices) {

    /** What a value is. */
    public enum Kind {
        TEXT,
        NUMBER,
        NUMBER_OR_OFF,
        CHOICE,
        COMMAND,
        /** One or more paths that exist on both nodes. */
        HOST_PATH,
        PASSWORD,
        /** 32 bytes in Base64. */
        DATA_KEY,
        CERTIFICATES,
        PRIVATE_KEY,
        CERTIFICATES_AND_KEY,
        /** A file that may name other files, also those of the host. */
        CONFIGURATION_FILE
    }

    /** Returns whether the value is the content of a file. Such a value is never shown. */
    public boolean isUploaded() {
        return switch (kind) {
            case TEXT, NUMBER, NUMBER_OR_OFF, CHOICE, COMMAND, HOST_PATH -> false;
            default -> true;
        };
    }

    /** Returns whether it lets its author run a command or read a file on the nodes. */
    public boolean isPrivileged() {
        return kind == Kind.COMMAND || kind == Kind.HOST_PATH || kind == Kind.CONFIGURATION_FILE;
    }

    /**
     * Returns the choice that {@code text} names in any letter case, or the default.
     *
     * @throws IllegalArgumentException if it names none
     */
    public String choose(Optional<String> text) {
        String value = text.orElse(defaultValue).toLowerCase(Locale.ROOT);
        if (!choices.contains(value)) {
            int last = choices.size() - 1;
            throw new IllegalArgumentException(
                    key
                            + " takes "
                            + String.join(", ", choices.subList(0, last))
                            + " or "
                            + choices.get(last));
        }
        return value;
    }

    /** Returns the key, for use in messages. */
    @Override
    public String toString() {
        return key;
    }
}
