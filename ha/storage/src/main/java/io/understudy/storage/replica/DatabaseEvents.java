package io.understudy.storage.replica;

import io.understudy.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Passes an engine's events to its listener. */
public final class DatabaseEvents {

    private volatile Consumer<DatabaseEvent> listener = event -> {};
    private final List<Phrase> degraded = new CopyOnWriteArrayList<>();

    /** Sets the listener, which is called on any thread and must not block. */
    public void listen(Consumer<DatabaseEvent> newListener) {
        listener = newListener;
    }

    public void report(DatabaseEvent.Code code, Phrase why) {
        if (code == DatabaseEvent.Code.DATABASE_DEGRADED) {
            degraded.add(why);
        } else if (code == DatabaseEvent.Code.DATABASE_NORMAL) {
            degraded.remove(why);
        }
        listener.accept(new DatabaseEvent(code, why));
    }

    /** Returns the causes of the {@link DegradedCondition}s that have not ended. */
    public Optional<Phrase> degraded() {
        return Phrase.list(List.copyOf(degraded));
    }
}
