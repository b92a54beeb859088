package io.understudy.storage.replica;

import io.understudy.text.Phrase;
import java.util.function.Consumer;

/** Passes an engine's events to its listener. */
public final class DatabaseEvents {

    private volatile Consumer<DatabaseEvent> listener = event -> {};

    /** Sets the listener, which is called on any thread and must not block. */
    public void listen(Consumer<DatabaseEvent> newListener) {
        listener = newListener;
    }

    public void report(DatabaseEvent.Code code, Phrase why) {
        listener.accept(new DatabaseEvent(code, why));
    }
}
