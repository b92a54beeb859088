package io.understudy.storage.mariadb.snapshot;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Something that cannot be moved between databases, as text.
 *
 * @param kind what it is
 * @param name its name
 * @param sqlMode how the server read it when it was made
 * @param collation of its texts when it was made
 * @param timeZone of its times; empty if it has none
 * @param text the command that makes it in the database one is in
 */
record Definition(
        Kind kind, String name, String sqlMode, String collation, String timeZone, String text) {

    /** Quoted as the mode wants it in which it was made. */
    private static final String NAME = "(?:`(?:[^`]|``)*`|\"(?:[^\"]|\"\")*\")";

    private static final Pattern DEFINER =
            Pattern.compile(" DEFINER=" + NAME + "(?:@" + NAME + ")?");

    private static final Pattern SLEEPS =
            Pattern.compile(" ON COMPLETION (?:NOT )?PRESERVE DISABLE ");

    private static final Pattern ENABLED =
            Pattern.compile("( ON COMPLETION (?:NOT )?PRESERVE )ENABLE ");

    /** Kinds in the order in which they are made: later ones may need earlier ones. */
    enum Kind {
        /** The character set and collation of new tables, and a comment. */
        DATABASE,
        FUNCTION,
        PROCEDURE,
        PACKAGE,
        PACKAGE_BODY,
        VIEW,
        TRIGGER,
        EVENT,
        /** Written last, so that a text that was cut is known; says what was not copied. */
        END;

        /** All but {@link #END}. */
        static final List<Kind> MADE = Stream.of(values()).filter(kind -> kind != END).toList();

        /** Returns it as it is written in a command. */
        String words() {
            return name().replace('_', ' ');
        }
    }

    /** Returns the command that also takes the place of an older one of that name. */
    String replacing() {
        return kind == Kind.DATABASE
                ? text
                : text.replaceFirst("^CREATE (?!OR REPLACE)", "CREATE OR REPLACE ");
    }

    /** Returns the same event, which does nothing. */
    Definition asleep() {
        String disabled = ENABLED.matcher(text).replaceFirst("$1DISABLE ");
        return new Definition(kind, name, sqlMode, collation, timeZone, disabled);
    }

    /** Returns whether it is an event that does nothing now. */
    boolean sleeps() {
        return kind == Kind.EVENT && SLEEPS.matcher(text).find();
    }

    /** Returns the same as a thing of whoever makes it. */
    Definition own() {
        return new Definition(
                kind, name, sqlMode, collation, timeZone, DEFINER.matcher(text).replaceFirst(""));
    }
}
