package io.understudy.storage.mirror;

import io.understudy.storage.replica.CopyHistory;
import java.io.IOException;
import java.util.Optional;

/**
 * Compares the copies' counts of checkpoints, which they take every second while there are writes.
 */
record MirrorHistory(MirrorPlace place) implements CopyHistory {

    @Override
    public Optional<String> sharedPosition() throws IOException {
        return place.state()
                .filter(state -> state.confirmed() > 0)
                .map(state -> state.identity() + " " + state.confirmed());
    }

    /** A node without an image must not make an empty one while the other has the data. */
    @Override
    public boolean lacks(String position) throws IOException {
        String[] theirs = position.split(" ", 2);
        return place.state()
                .map(
                        own ->
                                own.identity() == Long.parseLong(theirs[0])
                                        && own.position() < Long.parseLong(theirs[1]))
                .orElse(true);
    }
}
