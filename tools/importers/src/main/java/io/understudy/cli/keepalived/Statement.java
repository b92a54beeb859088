package io.understudy.cli.keepalived;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A line of the configuration and the block that it opens. It records whether the conversion has
 * used it, so that everything else is reported.
 */
final class Statement {

    private final String source;
    private final List<String> words;
    private final List<Statement> children = new ArrayList<>();
    private boolean used;

    Statement(String source, List<String> words) {
        this.source = source;
        this.words = List.copyOf(words);
    }

    /** Returns {@code FILE:LINE}. */
    String source() {
        return source;
    }

    String keyword() {
        return words.get(0);
    }

    List<String> words() {
        return words;
    }

    List<Statement> children() {
        return List.copyOf(children);
    }

    void add(Statement child) {
        children.add(child);
    }

    /** Returns the first word after the keyword, which must be there. */
    String value() {
        if (words.size() < 2 || words.get(1).isBlank()) {
            throw invalid();
        }
        return words.get(1);
    }

    /** Returns the word that follows {@code option}. */
    Optional<String> option(String option) {
        int index = words.indexOf(option);
        return index < 0 || index + 1 == words.size()
                ? Optional.empty()
                : Optional.of(words.get(index + 1));
    }

    int number() {
        return number(value());
    }

    int number(String word) {
        if (!word.matches("[-+]?[0-9]{1,9}")) {
            throw invalid();
        }
        return Integer.parseInt(word);
    }

    Duration seconds() {
        if (!value().matches("[0-9]{1,9}(\\.[0-9]{0,9})?|\\.[0-9]{1,9}")) {
            throw invalid();
        }
        return Duration.ofMillis(new BigDecimal(value()).movePointRight(3).longValue());
    }

    ConfigException invalid() {
        return new ConfigException("value", source, keyword());
    }

    /** Returns the children with one of the keywords, without marking them. */
    List<Statement> find(String... keywords) {
        List<String> wanted = List.of(keywords);
        return children.stream().filter(child -> wanted.contains(child.keyword())).toList();
    }

    /** Returns the children with one of the keywords, and marks them as used. */
    List<Statement> takeAll(String... keywords) {
        return find(keywords).stream().map(Statement::use).toList();
    }

    /** Returns the last child with the keyword, which overrides earlier ones. */
    Optional<Statement> take(String keyword) {
        return takeAll(keyword).stream().reduce((earlier, later) -> later);
    }

    /** Returns the lines inside the blocks with one of the keywords, and marks them as used. */
    List<Statement> takeEntries(String... keywords) {
        return takeAll(keywords).stream()
                .flatMap(block -> block.children.stream())
                .map(Statement::use)
                .toList();
    }

    Statement use() {
        used = true;
        return this;
    }

    /** Returns the outermost statements below this one that were not used. */
    List<Statement> unused() {
        List<Statement> unused = new ArrayList<>();
        for (Statement child : children) {
            unused.addAll(child.used ? child.unused() : List.of(child));
        }
        return unused;
    }
}
