package io.understudy.part.sheet;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;

/** Recognises the column headings of one kind of import, in all languages of the console. */
public final class Headings {

    private static final Properties WORDS = load();

    /** Templates mark their columns, as in "Password (required)" or "Expires (yyyy-mm-dd)". */
    private static final Pattern HINT =
            Pattern.compile("[(\\[【](required|optional|必填|选填|選填|필수|선택|必須|任意|yyyy[^)]*)[)\\]】]");

    private static final Pattern PUNCTUATION = Pattern.compile("[\\s\\p{Cf}_*:().-]");

    private final List<String> fields;
    private final Map<String, Match> matches = new HashMap<>();

    /** The field that a heading names. Of two columns for one field, the lower rank is used. */
    record Match(String field, int rank) {}

    /**
     * @param fields that the import reads; the first identifies a row and is required
     */
    public Headings(SheetSubject subject, List<String> fields) {
        this.fields = List.copyOf(fields);
        for (String field : fields) {
            List<String> ranks = new ArrayList<>();
            for (String key : subject.headingKeys(field)) {
                ranks.addAll(List.of((key + "," + WORDS.getProperty(key, "")).split(";")));
            }
            for (int rank = 0; rank < ranks.size(); rank++) {
                for (String word : ranks.get(rank).split(",", -1)) {
                    matches.putIfAbsent(normalise(word), new Match(field, rank));
                }
            }
        }
        matches.remove("");
    }

    List<String> fields() {
        return fields;
    }

    String required() {
        return fields.get(0);
    }

    Optional<Match> match(String heading) {
        return Optional.ofNullable(matches.get(normalise(heading)));
    }

    private static String normalise(String heading) {
        String lower = Cells.narrow(heading).toLowerCase(Locale.ROOT);
        return PUNCTUATION.matcher(HINT.matcher(lower).replaceAll("")).replaceAll("");
    }

    private static Properties load() {
        Properties words = new Properties();
        try (Reader text =
                new InputStreamReader(
                        Headings.class.getResourceAsStream("headings.properties"),
                        StandardCharsets.UTF_8)) {
            words.load(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return words;
    }
}
