package io.understudy.backup.set;

import io.understudy.backup.set.SetException.Kind;
import io.understudy.cluster.trouble.SystemError;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Says of a write that failed whether the disk is full. */
final class FullDisk {

    /** With less than this left, it is the disk, whatever language the system's message is in. */
    private static final long NOTHING = 2L * Block.LONGEST;

    private FullDisk() {}

    /** Returns what to throw. */
    static IOException explain(Path where, String what, IOException e) {
        if (e instanceof SetException || !isFull(where, String.valueOf(e.getMessage()))) {
            return e;
        }
        return new SetException(
                Kind.FULL,
                Phrase.of("heard.copy-disk-full", where, what),
                Phrase.of("heard.do-make-room"),
                e);
    }

    private static boolean isFull(Path where, String message) {
        if (SystemError.NO_SPACE.isIn(message) || message.contains("quota")) {
            return true;
        }
        try {
            return Files.getFileStore(where).getUsableSpace() < NOTHING;
        } catch (IOException unknown) {
            return false;
        }
    }
}
