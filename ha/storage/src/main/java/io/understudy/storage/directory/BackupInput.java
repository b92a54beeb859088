package io.understudy.storage.directory;

import io.understudy.os.io.Seekable;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * The content of a backup, with what a restore does about damage and about attributes that this
 * host cannot apply. As it is, it refuses both.
 */
public class BackupInput extends FilterInputStream {
    public BackupInput(InputStream content) {
        super(content);
    }

    /** Returns what moves this stream, if anything can. */
    protected Optional<Seekable> seekable() {
        return in instanceof Seekable one ? Optional.of(one) : Optional.empty();
    }

    /** Throws a failure of reading again, unless it is damage that the restore should pass. */
    protected void requireDamage(IOException failure) throws IOException {
        throw failure;
    }

    /** Returns the backup before this one. One that cannot seek is at its start. */
    protected Optional<BackupInput> earlier() throws IOException {
        return Optional.empty();
    }

    /** Takes note of something that is not restored as it was. */
    protected void report(Phrase loss) throws IOException {
        throw new PhrasedIOException(loss);
    }
}
