package io.understudy.backup.source;

import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.util.Map;

/** A dump that one thread writes while another one reads it. */
final class PipedDump implements Dump {

    /** Writes all of a dump, and returns how many rows of each table are in it. */
    interface Writing {
        Map<String, Long> to(OutputStream out)
                throws DatabaseException, IOException, InterruptedException;
    }

    private final String database;
    private final PipedInputStream content = new PipedInputStream(Piped.ROOM);
    private final Piped<Map<String, Long>> work;

    PipedDump(String database, Writing writing) {
        this.database = database;
        try {
            OutputStream out = new PipedOutputStream(content);
            this.work =
                    new Piped<>(
                            why -> Phrase.of("heard.copy-not-copied", database, why),
                            database,
                            out,
                            () -> writing.to(out));
        } catch (IOException e) {
            throw new IllegalStateException("a new pipe has both ends free", e);
        }
    }

    @Override
    public InputStream content() {
        return content;
    }

    @Override
    public Map<String, Long> finish() throws EngineException {
        if (!wasRead()) {
            throw new EngineException(
                    Phrase.of("heard.copy-unread", database), Phrase.of("heard.do-again"));
        }
        return work.finish();
    }

    private boolean wasRead() {
        try {
            return content.read() < 0;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        work.close();
    }
}
