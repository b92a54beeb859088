package io.understudy.backup.source;

import io.understudy.os.io.ResourceStack;
import io.understudy.storage.replica.BundledBackups;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.file.Path;

/** A database's files on their way into a directory, where they are tried out. */
final class ReplicatedLoad implements LoadingDump {

    private final PipedOutputStream content = new PipedOutputStream();
    private final Piped<Path> work;

    ReplicatedLoad(BundledBackups keeper, Path copy, String database) throws EngineException {
        try {
            PipedInputStream in = new PipedInputStream(content, Piped.ROOM);
            this.work =
                    new Piped<>(
                            why -> Phrase.of("heard.copy-not-unpacked", database, why),
                            database,
                            in,
                            () -> {
                                keeper.unpack(in, copy);
                                return copy;
                            });
        } catch (IOException e) {
            throw new IllegalStateException("a new pipe has both ends free", e);
        }
    }

    @Override
    public OutputStream content() {
        return content;
    }

    @Override
    public void finish() throws EngineException {
        ResourceStack.closeQuietly(content);
        work.finish();
    }

    @Override
    public void close() {
        work.close();
    }
}
