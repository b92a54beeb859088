package io.understudy.core.explain;

import io.understudy.core.view.ExplanationView.Sentence;
import io.understudy.text.Messages;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Makes sentences of keys and values, with the English text for those who cannot translate. */
final class Sentences {

    private static final Messages ENGLISH = Messages.in(Locale.ENGLISH);

    private Sentences() {}

    static boolean has(String key) {
        return ENGLISH.has(key);
    }

    /** Returns a sentence; {@code values} are names and values in turn. */
    static Sentence of(String key, Object... values) {
        return of(key, named(values));
    }

    /** Returns a map of names and values in turn. */
    static Map<String, Object> named(Object... values) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i + 1 < values.length; i += 2) {
            map.put(
                    (String) values[i],
                    values[i + 1] instanceof Phrase
                            ? values[i + 1]
                            : String.valueOf(values[i + 1]));
        }
        return map;
    }

    /** Returns a sentence with those of {@code values} that it names. */
    static Sentence of(String key, Map<String, ?> values) {
        String text = ENGLISH.text(key);
        Map<String, Object> named = new LinkedHashMap<>(values);
        named.keySet().removeIf(name -> !text.contains("{" + name + "}"));
        return new Sentence(key, named, ENGLISH.text(key, named));
    }

    /** Returns a duration for people, in symbols that every language reads. */
    static String span(Duration duration) {
        long millis = Math.max(0, duration.toMillis());
        if (millis < 1000) {
            return millis + " ms";
        }
        if (millis < 60_000) {
            return millis / 1000 + "." + millis % 1000 / 100 + " s";
        }
        long minutes = millis / 60_000;
        return minutes < 60
                ? minutes + " min " + millis / 1000 % 60 + " s"
                : minutes / 60 + " h " + minutes % 60 + " min";
    }
}
