package io.understudy.backup.source;

import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.Snapshots;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * An engine whose copies never take the place of what is live, but lie on a {@link Shelf} for
 * people. The names there are those of a live database and what is beside it, so that a restore
 * keeps the one before it, and an operator can go back.
 */
abstract class ShelvedEngine implements Snapshots {

    private static final String LEAVING = "_leaving";

    private final Phrase what;

    /**
     * @param what is copied, for messages
     */
    ShelvedEngine(Phrase what) {
        this.what = what;
    }

    /** Returns where copies of a database lie. */
    abstract Shelf shelf(Access of) throws EngineException;

    /** Returns whether a copy was loaded to its end. */
    abstract boolean isWhole(Path copy);

    @Override
    public synchronized void swap(Access of, Consumer<String> ended) throws EngineException {
        String live = of.database();
        String incoming = Beside.INCOMING.of(live);
        Shelf shelf = shelf(of);
        done(
                () -> {
                    completeBack(shelf, live);
                    if (!shelf.has(incoming) && shelf.has(live)) {
                        // Cut after its last step, or not begun: either way the live one is whole.
                        return live;
                    }
                    whole(of, incoming);
                    if (shelf.has(live)) {
                        shelf.name(live, Beside.PREVIOUS.of(live));
                    }
                    shelf.rename(incoming, live);
                    shelf.tidy();
                    return live;
                });
    }

    @Override
    public synchronized void back(Access of, Consumer<String> ended) throws EngineException {
        String live = of.database();
        Shelf shelf = shelf(of);
        done(
                () -> {
                    if (!completeBack(shelf, live)) {
                        whole(of, Beside.PREVIOUS.of(live));
                        shelf.name(live, live + LEAVING);
                        completeBack(shelf, live);
                    }
                    return live;
                });
    }

    /**
     * Does the rest of a change of places, from wherever it was cut: the one that leaves has a name
     * of its own until it is the previous one.
     */
    private static boolean completeBack(Shelf shelf, String live) throws IOException {
        boolean begun = shelf.has(live + LEAVING);
        if (begun) {
            shelf.name(Beside.PREVIOUS.of(live), live);
            shelf.rename(live + LEAVING, Beside.PREVIOUS.of(live));
        }
        return begun;
    }

    @Override
    public boolean has(Access of, Beside which) throws EngineException {
        return shelf(of).has(which.of(of.database()));
    }

    @Override
    public synchronized void drop(Access of, Beside which) throws EngineException {
        Shelf shelf = shelf(of);
        done(
                () -> {
                    shelf.drop(which.of(of.database()));
                    return null;
                });
    }

    /** Returns where a copy is, if it is there and was loaded to its end. */
    final Path whole(Access of, String name) throws EngineException {
        Path copy = shelf(of).path(name);
        if (!isWhole(copy)) {
            throw new EngineException(
                    Phrase.of("heard.copy-no-whole", name, what),
                    Phrase.of("heard.do-restore-first"));
        }
        return copy;
    }

    /** Something done to files. */
    interface Step<T> {
        T run() throws IOException, EngineException;
    }

    final <T> T done(Step<T> step) throws EngineException {
        try {
            return step.run();
        } catch (IOException e) {
            throw new EngineException(
                    Phrase.of("heard.copy-shelf", what, e),
                    Phrase.of("heard.do-data-directory"),
                    e);
        }
    }
}
