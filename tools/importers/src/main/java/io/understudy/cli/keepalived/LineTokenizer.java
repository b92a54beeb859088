package io.understudy.cli.keepalived;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a line into words by the quoting rules of keepalived.conf(5). */
final class LineTokenizer {

    /** A word without its quotes. Only an unquoted brace is {@code structural}. */
    record Word(String text, boolean structural) {}

    private static final Pattern ESCAPE =
            Pattern.compile("([0-7]{1,3})|x(\\p{XDigit}{1,2})|c(.)|.", Pattern.DOTALL);
    private static final String ESCAPE_NAMES = "abEfnrtv";
    private static final String ESCAPE_VALUES = "\007\b\033\f\n\r\t\013";

    private final String line;
    private final List<Word> words = new ArrayList<>();
    private final StringBuilder word = new StringBuilder();
    private boolean inWord;
    private int position;

    private LineTokenizer(String line) {
        this.line = line;
    }

    /** Splits a line of the configuration, in which braces open and close blocks. */
    static List<Word> ofLine(String line, String source) {
        return new LineTokenizer(line).split(true, source);
    }

    /** Splits a script into its program and arguments. */
    static List<String> ofCommand(String command, String source) {
        return new LineTokenizer(command).split(false, source).stream().map(Word::text).toList();
    }

    /** Returns the position of the first of {@code characters} outside quotes, or -1. */
    static int indexOfUnquoted(String line, String characters) {
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (characters.indexOf(c) >= 0) {
                return i;
            } else if (c == '"' || c == '\'') {
                i = Math.max(i, closingQuote(line, i));
            }
        }
        return -1;
    }

    private static int closingQuote(String line, int opening) {
        for (int i = opening + 1; i < line.length(); i++) {
            if (line.charAt(i) == '\\') {
                i++;
            } else if (line.charAt(i) == line.charAt(opening)) {
                return i;
            }
        }
        return -1;
    }

    private List<Word> split(boolean blocks, String source) {
        while (position < line.length()) {
            char c = line.charAt(position);
            // Text pasted from web pages has no-break and full-width spaces.
            if (Character.isWhitespace(c) || Character.isSpaceChar(c)) {
                endWord();
                position++;
            } else if (c == '"' || (c == '\'' && closingQuote(line, position) > 0)) {
                quoted(source);
            } else if (line.startsWith("${", position) && line.indexOf('}', position) > 0) {
                literal(line.indexOf('}', position) + 1);
            } else if (blocks && (c == '{' || c == '}')) {
                endWord();
                words.add(new Word(String.valueOf(c), true));
                position++;
            } else {
                literal(position + 1);
            }
        }
        endWord();
        return words;
    }

    private void literal(int end) {
        word.append(line, position, end);
        inWord = true;
        position = end;
    }

    private void quoted(String source) {
        int end = closingQuote(line, position);
        if (end < 0) {
            throw new ConfigException("quote", source);
        }
        inWord = true;
        position++;
        while (position < end) {
            Matcher escape = ESCAPE.matcher(line).region(position + 1, end);
            if (line.charAt(position) == '\\' && escape.lookingAt()) {
                word.append(unescape(escape));
                position = escape.end();
            } else {
                word.append(line.charAt(position++));
            }
        }
        position = end + 1;
    }

    private static String unescape(Matcher escape) {
        if (escape.group(1) != null) {
            return Character.toString(Integer.parseInt(escape.group(1), 8));
        } else if (escape.group(2) != null) {
            return Character.toString(Integer.parseInt(escape.group(2), 16));
        } else if (escape.group(3) != null) {
            return Character.toString(escape.group(3).charAt(0) & 0x1f);
        }
        int named = ESCAPE_NAMES.indexOf(escape.group());
        return named < 0 ? escape.group() : ESCAPE_VALUES.substring(named, named + 1);
    }

    private void endWord() {
        if (inWord) {
            words.add(new Word(word.toString(), false));
        }
        word.setLength(0);
        inWord = false;
    }
}
