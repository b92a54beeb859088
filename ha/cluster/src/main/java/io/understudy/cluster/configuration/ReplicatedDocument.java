package io.understudy.cluster.configuration;

import io.understudy.cluster.peer.PeerJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** A replicated document in JSON, parsed once for each version. Thread-safe. */
public final class ReplicatedDocument<T> {
    private final ReplicatedConfiguration document;
    private final Class<T> type;
    private final T initial;
    private volatile Map.Entry<String, T> parsed;

    /**
     * @param initial the value until one is stored
     */
    public ReplicatedDocument(ReplicatedConfiguration document, Class<T> type, T initial) {
        this.document = document;
        this.type = type;
        this.initial = initial;
        this.parsed = Map.entry("", initial);
    }

    /** Returns what this node has learned, which may be outdated. */
    public T get() {
        return parse(document.current().map(Document::text).orElse(""));
    }

    /** As {@link ReplicatedConfiguration#change}. An equal value is not stored again. */
    public CompletionStage<T> change(String author, UnaryOperator<T> change) {
        return document.change(
                        author,
                        text -> {
                            T before = parse(text);
                            T after = change.apply(before);
                            return after.equals(before)
                                    ? text
                                    : new String(PeerJson.write(after), StandardCharsets.UTF_8);
                        })
                .thenApply(this::parse);
    }

    private T parse(String text) {
        Map.Entry<String, T> last = parsed;
        if (!last.getKey().equals(text)) {
            try {
                last =
                        Map.entry(
                                text,
                                text.isEmpty()
                                        ? initial
                                        : PeerJson.read(
                                                text.getBytes(StandardCharsets.UTF_8), type));
            } catch (IOException e) {
                throw new UncheckedIOException(
                        "The replicated "
                                + type.getName()
                                + " cannot be read; do all members run the same version?",
                        e);
            }
            parsed = last;
        }
        return last.getValue();
    }
}
