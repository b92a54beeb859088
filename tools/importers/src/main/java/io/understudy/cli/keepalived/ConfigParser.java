package io.understudy.cli.keepalived;

import io.understudy.cli.keepalived.LineTokenizer.Word;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Builds the tree of statements from preprocessed lines. */
final class ConfigParser {

    private static final int MAX_DEPTH = 16;

    private final Statement root;
    private final Deque<Statement> open = new ArrayDeque<>();

    /** The statement to which an opening brace belongs, also on the next line; or null. */
    private Statement previous;

    ConfigParser(String file) {
        root = new Statement(file, List.of(file));
        open.push(root);
    }

    void accept(String source, String line) {
        if (line.indexOf('\uFFFD') >= 0 || line.indexOf('\0') >= 0) {
            throw new ConfigException("encoding", source);
        }
        List<String> words = new ArrayList<>();
        for (Word word : LineTokenizer.ofLine(line, source)) {
            if (!word.structural()) {
                words.add(word.text());
                continue;
            }
            endStatement(source, words);
            if (word.text().equals("{") && previous != null && open.size() <= MAX_DEPTH) {
                open.push(previous);
            } else if (word.text().equals("}") && open.size() > 1) {
                open.pop();
            } else {
                throw new ConfigException("brace", source, word.text());
            }
            previous = null;
        }
        endStatement(source, words);
    }

    /** Returns a statement whose children are the top level of the configuration. */
    Statement finish() {
        if (open.size() > 1) {
            throw new ConfigException("unclosed", open.element().source());
        }
        return root;
    }

    private void endStatement(String source, List<String> words) {
        if (!words.isEmpty()) {
            previous = new Statement(source, words);
            open.element().add(previous);
            words.clear();
        }
    }
}
