package io.understudy.core.config.parse;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.text.Nearest;
import io.understudy.text.Phrase;
import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** Naming rules and hints shared by all configuration readers. */
public final class ConfigSyntax {

    private ConfigSyntax() {}

    /** Validates a name. All names follow the rule for instance names. */
    public static boolean isName(String value) {
        return InstanceName.isValid(value);
    }

    /**
     * Returns whether this is {@code NAME:PATH}. A remote that is defined in place would show its
     * keys in the process list.
     */
    public static boolean isRcloneRemote(String value) {
        return value.matches("[\\p{L}\\p{N}_][\\p{L}\\p{N}_.+@ -]{0,99}:\\P{Cntrl}{0,900}");
    }

    /** Returns the hint for an invalid node name. */
    public static Phrase nodeNameMend(String name) {
        String dashed = name.replace('_', '-');
        return name.indexOf('_') >= 0 && NodeName.isValid(dashed)
                ? Phrase.of("write-dashed", dashed)
                : Phrase.of("use-node-name");
    }

    /** Returns the problem for an unknown key, suggesting the closest known one. */
    public static Problem unknown(String path, String key, Collection<String> known) {
        Optional<String> nearest = Nearest.to(key, known);
        String all = String.join(", ", known);
        Phrase mend =
                nearest.map(n -> Phrase.of("write-known-or-remove", n, all))
                        .orElse(Phrase.of("remove-unknown", all));
        return new Problem(path, Phrase.of("unknown-key"), mend);
    }

    /** Returns an enum's constant as it is written: in lower case, with dashes. */
    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns a hint that lists the allowed values. */
    public static Phrase write(Collection<String> words) {
        return Phrase.of(words.size() > 1 ? "write-one-of" : "write", String.join(", ", words));
    }

    public static Phrase oneOf(Collection<String> words) {
        String all = String.join(", ", words);
        return words.size() > 1 ? Phrase.of("one-of", all) : Phrase.plain(all);
    }
}
