package io.understudy.cli.text;

import io.understudy.text.MergedBundle;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The command's texts in one language. Immutable. */
public final class CommandTexts {

    private static final List<String> BUNDLES =
            List.of(
                    "io.understudy.cli.text.messages",
                    "io.understudy.cli.text.messages-services",
                    "io.understudy.cli.text.messages-backup",
                    "io.understudy.cli.text.messages-keepalived",
                    "io.understudy.cli.text.messages-devices",
                    "io.understudy.cli.text.messages-licences",
                    "io.understudy.cli.text.messages-database",
                    "io.understudy.cli.text.messages-files",
                    "io.understudy.cli.text.messages-presence",
                    "io.understudy.cli.text.messages-totp",
                    "io.understudy.cli.text.messages-freeradius",
                    "io.understudy.cli.text.messages-quotas",
                    "io.understudy.cli.text.messages-applications",
                    "io.understudy.cli.text.messages-compare",
                    "io.understudy.cli.text.messages-policy",
                    "io.understudy.cli.text.messages-hosts",
                    "io.understudy.cli.text.messages-publish",
                    "io.understudy.cli.text.messages-procedures",
                    "io.understudy.text.messages-procedures",
                    "io.understudy.cli.text.messages-databases",
                    "io.understudy.cli.text.messages-alarms",
                    "io.understudy.cli.text.messages-configuration");

    private static final Pattern PLACE = Pattern.compile("\\{([0-9])}");

    private final ResourceBundle bundle;

    private final Locale locale;

    private CommandTexts(Locale locale) {
        this.locale = locale;
        this.bundle = MergedBundle.load(BUNDLES, locale);
    }

    /** Returns the texts for {@code locale}, English where there is no translation. */
    public static CommandTexts of(Locale locale) {
        return new CommandTexts(Objects.requireNonNull(locale, "locale"));
    }

    /**
     * Returns the locale that a user names: {@code ja}, {@code zh_CN}, {@code zh-TW}, {@code
     * ko_KR.UTF-8}.
     */
    public static Locale locale(String name) {
        String tag = name.replaceAll("[.@].*", "").replace('_', '-');
        return tag.equals("C") || tag.equals("POSIX") ? Locale.ROOT : Locale.forLanguageTag(tag);
    }

    /** Returns which language this is. */
    public Locale locale() {
        return locale;
    }

    /** Returns the language as a tag of BCP 47, for HTTP's Accept-Language. */
    public String language() {
        return locale.equals(Locale.ROOT) ? "en" : locale.toLanguageTag();
    }

    /** Returns the bundle, for picocli's help texts. */
    public ResourceBundle bundle() {
        return bundle;
    }

    /**
     * Returns a text. Arguments are put in as they are: {@code java.text.MessageFormat} would write
     * the port 22080 as 22,080 and swallow single quotes.
     *
     * @param key which; a key that no bundle has is a bug and throws
     * @param arguments what {@code {0}}, {@code {1}}, ... stand for
     */
    public String text(String key, Object... arguments) {
        String text = bundle.getString(key);
        StringBuilder filled = new StringBuilder();
        int from = 0;
        Matcher place = PLACE.matcher(text);
        while (place.find()) {
            int index = Integer.parseInt(place.group(1));
            filled.append(text, from, place.start());
            filled.append(index < arguments.length ? arguments[index] : place.group());
            from = place.end();
        }
        return filled.append(text.substring(from)).toString();
    }

    /** Returns a text that may be missing: names of states that a newer node may have. */
    public Optional<String> find(String key) {
        return bundle.containsKey(key) ? Optional.of(bundle.getString(key)) : Optional.empty();
    }
}
