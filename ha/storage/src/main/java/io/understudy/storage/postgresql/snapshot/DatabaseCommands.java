package io.understudy.storage.postgresql.snapshot;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.postgresql.core.Encoding;

/**
 * The commands of {@code pg_restore --create} for a database as a whole: make it, and give it
 * owner, privileges, limits and settings.
 *
 * @param create the command that makes it
 * @param others the other commands, in order
 */
record DatabaseCommands(String create, List<String> others) {

    private static final Pattern ENCODING = Pattern.compile("SET client_encoding = '([^']+)';");
    private static final Pattern NAME =
            Pattern.compile("\\bDATABASE (\"(?:[^\"]|\"\")*\"|[^\\s;\"]+)");
    private static final Pattern SEARCH_PATH =
            Pattern.compile("ALTER .* SET search_path TO (.*)", Pattern.DOTALL);

    /**
     * Reads a script of {@code pg_restore}.
     *
     * @param script in the encoding that it names
     * @param name what the database is to be called
     */
    static DatabaseCommands of(byte[] script, String name) {
        Matcher encoding = ENCODING.matcher(new String(script, StandardCharsets.ISO_8859_1));
        String charset = encoding.find() ? encoding.group(1) : "UTF8";
        String text;
        try {
            text = Encoding.getDatabaseEncoding(charset).decode(script);
        } catch (java.io.IOException e) {
            // A database without an encoding holds any bytes.
            text = new String(script, StandardCharsets.ISO_8859_1);
        }
        String create = "";
        List<String> others = new ArrayList<>();
        for (String command : commands(text)) {
            if (command.startsWith("CREATE DATABASE ")) {
                create = renamed(command, name);
            } else if (!command.startsWith("SET ") && !command.startsWith("SELECT ")) {
                others.add(renamed(command, name));
            }
        }
        return new DatabaseCommands(create, others);
    }

    /** Parts a script; psql's own commands and comments are lines of their own. */
    private static List<String> commands(String script) {
        List<String> commands = new ArrayList<>();
        int at = 0;
        while (at < script.length()) {
            if (Character.isWhitespace(script.charAt(at))) {
                at++;
            } else if (script.charAt(at) == '\\' || script.startsWith("--", at)) {
                at = endOfLine(script, at);
            } else {
                int end = end(script, at);
                commands.add(script.substring(at, end));
                at = end + 1;
            }
        }
        return commands;
    }

    private static int endOfLine(String script, int from) {
        int end = script.indexOf('\n', from);
        return end < 0 ? script.length() : end;
    }

    /** Returns where the semicolon is that ends a command: outside of quotes, which are doubled. */
    private static int end(String script, int from) {
        char quote = 0;
        for (int i = from; i < script.length(); i++) {
            char c = script.charAt(i);
            if (quote != 0) {
                quote = c == quote ? 0 : quote;
            } else if (c == '\'' || c == '"') {
                quote = c;
            } else if (c == ';') {
                return i;
            }
        }
        return script.length();
    }

    private static String renamed(String command, String name) {
        return NAME.matcher(command)
                .replaceFirst(
                        Matcher.quoteReplacement("DATABASE " + PostgresSessions.quoted(name)));
    }

    /** Returns where the database's clients look for names without a schema, as written in SQL. */
    String searchPath() {
        String set =
                others.stream()
                        .map(SEARCH_PATH::matcher)
                        .filter(Matcher::matches)
                        .map(m -> m.group(1))
                        .distinct()
                        .collect(Collectors.joining(", "));
        return set.isEmpty() ? "\"$user\", public" : set + ", public";
    }

    /** Returns the same in no tablespace of its own; empty if it has none. */
    Optional<DatabaseCommands> elsewhere() {
        int at = create.indexOf(" TABLESPACE = ");
        return at < 0
                ? Optional.empty()
                : Optional.of(new DatabaseCommands(create.substring(0, at), others));
    }

    /** Returns the command that makes it, as a server of a major version understands it. */
    String createFor(int major) {
        String known = major < 15 ? create.replace(" LOCALE_PROVIDER = libc", "") : create;
        return major < 13
                ? known.replaceFirst(" LOCALE = ('[^']*')", " LC_COLLATE = $1 LC_CTYPE = $1")
                : known;
    }

    /** Returns a command for people: values may be nobody's business. */
    static String shown(String command) {
        String named = command.split("'", 2)[0].strip();
        return named.replaceFirst("( TO| IS| =)$", "");
    }
}
