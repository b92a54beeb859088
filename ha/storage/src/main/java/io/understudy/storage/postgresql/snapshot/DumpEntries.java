package io.understudy.storage.postgresql.snapshot;

import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.Scratch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The table of contents of a dump, parted by when its entries are restored.
 *
 * @param lines as {@code pg_restore --list} gives them
 */
record DumpEntries(List<String> lines) {

    /** When entries are restored, in this order; {@code pg_restore} has the same one. */
    enum Turn {
        /** The database itself, and what belongs to it and not into it. */
        DATABASE("(DATABASE|DATABASE PROPERTIES) - |(ACL|COMMENT|SECURITY LABEL) - DATABASE "),
        /** The rights of roles. */
        PRIVILEGES("(ACL|DEFAULT ACL) "),
        /** Materialized views: computed from tables, maybe of other servers. */
        VIEWS("MATERIALIZED VIEW DATA "),
        /**
         * Parts that the database works without, and mostly only a superuser may make; event
         * triggers would run at everything that is done after them.
         */
        EXTRAS(
                "EVENT TRIGGER |PUBLICATION( TABLE| TABLES IN SCHEMA)? "
                        + "|(COMMENT|SECURITY LABEL) - (EVENT TRIGGER|PUBLICATION) "),
        /**
         * Subscriptions to another server: left out, as two must not take from one publisher's
         * slot.
         */
        SUBSCRIPTIONS("(COMMENT - |SECURITY LABEL - )?SUBSCRIPTION "),
        /** All the rest. */
        CONTENT("");

        private final Pattern rule;

        Turn(String type) {
            this.rule = Pattern.compile("^[0-9]+; [0-9]+ [0-9]+ (" + type + ")");
        }

        static Turn of(String line) {
            for (Turn turn : values()) {
                if (turn.rule.matcher(line).find()) {
                    return turn;
                }
            }
            return CONTENT;
        }
    }

    /** Copies the list, without comments. */
    DumpEntries {
        lines = lines.stream().filter(l -> !l.startsWith(";") && !l.isBlank()).toList();
    }

    /** Returns the entries of one turn. */
    List<String> of(Turn turn) {
        return lines.stream().filter(l -> Turn.of(l) == turn).toList();
    }

    /** Writes the entries of one turn for {@code pg_restore --use-list}. */
    Path write(Turn turn, Scratch scratch) throws EngineException {
        Path file = scratch.file("list-" + turn);
        try {
            return Files.write(file, of(turn), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw PostgresTrouble.unwritable(file, e);
        }
    }
}
