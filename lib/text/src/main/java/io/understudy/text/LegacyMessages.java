package io.understudy.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognises the English sentences that released versions have stored or still send. Everything
 * newer carries its code; see {@link EnglishInJson}.
 */
public final class LegacyMessages {

    private static final Pattern PLACE = Pattern.compile("\\{([0-9])\\}");

    /** A frozen copy, so that the live texts can be reworded. */
    private static final String RELEASED = "io.understudy.legacy.english";

    /** Those with the most words come first, as one may be the beginning of another. */
    private static final List<LegacyMessages> ALL =
            texts().entrySet().stream()
                    .sorted(Comparator.comparingInt(text -> -words(text.getValue())))
                    .map(text -> new LegacyMessages(text.getKey(), text.getValue()))
                    .toList();

    private final String key;
    private final Pattern sentence;
    private final List<Integer> places = new ArrayList<>();
    private final int ends;

    private LegacyMessages(String key, String english) {
        this.key = key;
        StringBuilder pattern = new StringBuilder();
        int end = 0;
        Matcher place = PLACE.matcher(english);
        while (place.find()) {
            pattern.append(Pattern.quote(english.substring(end, place.start()))).append("(.+?)");
            places.add(Integer.valueOf(place.group(1)));
            end = place.end();
        }
        pattern.append(Pattern.quote(english.substring(end)));
        this.sentence = Pattern.compile(pattern.toString(), Pattern.DOTALL);
        // Not all places need be there, and one may be there twice.
        this.ends = places.stream().mapToInt(at -> at + 1).max().orElse(0);
    }

    private static int words(String english) {
        return PLACE.matcher(english).replaceAll("").length();
    }

    /** Returns the released English texts by their keys. */
    static Map<String, String> texts() {
        ResourceBundle released = ResourceBundle.getBundle(RELEASED, Locale.ROOT);
        Map<String, String> texts = new TreeMap<>();
        released.keySet().forEach(key -> texts.put(key, released.getString(key)));
        return texts;
    }

    /** Returns the phrase that a sentence was; its own words if it was none of these. */
    public static Phrase parse(String sentence) {
        for (LegacyMessages one : ALL) {
            Matcher found = one.sentence.matcher(sentence);
            if (found.matches()) {
                Object[] values = new Object[one.ends];
                Arrays.fill(values, "");
                for (int i = 0; i < one.places.size(); i++) {
                    values[one.places.get(i)] = parse(found.group(i + 1));
                }
                return Phrase.of(one.key, values);
            }
        }
        return Phrase.plain(sentence);
    }

    /** Returns the coded messages for the named values of an event or a sentence. */
    public static Map<String, Phrase> parse(Map<String, String> named) {
        Map<String, Phrase> coded = new TreeMap<>();
        for (String name : List.of("why", "problem", "trouble")) {
            if (named != null && named.get(name) != null) {
                coded.put(name, parse(named.get(name)));
            }
        }
        return coded;
    }
}
