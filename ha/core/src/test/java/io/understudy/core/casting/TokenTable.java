package io.understudy.core.casting;

import io.understudy.core.casting.TokenStep.Kind;
import java.util.OptionalInt;

/** A simulated device's entries for the tokens of the nodes 0 and 1. */
public final class TokenTable {

    private static final int NOBODY = -1;

    private final int[] entries = {NOBODY, NOBODY};

    /** Takes a node's frame, and returns the node to which a reply is addressed. */
    public OptionalInt take(int sender, Kind kind) {
        int token = kind == Kind.WRITE_OWN || kind == Kind.READ_OWN ? sender : 1 - sender;
        if (kind == Kind.WRITE_OWN || kind == Kind.WRITE_OTHER) {
            entries[token] = sender;
            return OptionalInt.empty();
        }
        return entries[token] == NOBODY ? OptionalInt.empty() : OptionalInt.of(entries[token]);
    }

    public void forget(int token) {
        entries[token] = NOBODY;
    }
}
