package io.understudy.core.database;

import io.understudy.text.Phrase;
import io.understudy.text.SingleLine;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Words the warnings about tables whose rows a database engine does not copy. */
public final class UncopiedTables {

    private static final int NAMED = 20;

    private UncopiedTables() {}

    /** Returns the first names in one line. */
    public static String list(List<String> tables) {
        String named =
                tables.stream().limit(NAMED).map(SingleLine::of).collect(Collectors.joining(", "));
        return tables.size() > NAMED ? named + ", … (" + tables.size() + ")" : named;
    }

    /**
     * Returns the notice for the status of a database; empty without tables.
     *
     * @param remedy the SQL that makes such a table an ordinary one
     */
    public static Optional<Phrase> notice(List<String> tables, String remedy) {
        return tables.isEmpty()
                ? Optional.empty()
                : Optional.of(Phrase.of("heard.uncopied-tables", list(tables), remedy));
    }

    /** Such a notice may stand for years, and is never the cause of a failure. */
    public static boolean isNotice(Phrase text) {
        return text != null && text.key().equals("heard.uncopied-tables");
    }
}
