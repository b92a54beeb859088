package io.understudy.backup.cold;

import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Gives a dump to who loads it, and hears why one that takes no more has ended. */
final class Feeding extends FilterOutputStream {

    private boolean refused;

    private Feeding(OutputStream out) {
        super(out);
    }

    /**
     * Gives all of a dump.
     *
     * @throws EngineException what the engine complained of, if it ended before its input did
     * @throws IOException if the dump cannot be read, or the engine ended without a word
     */
    static void feed(InputStream dump, LoadingDump load) throws IOException, EngineException {
        Feeding feeding = new Feeding(load.content());
        try {
            dump.transferTo(feeding);
        } catch (IOException e) {
            if (feeding.refused) {
                load.finish();
            }
            throw e;
        }
    }

    @Override
    public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            out.write(bytes, offset, length);
        } catch (IOException e) {
            refused = true;
            throw e;
        }
    }
}
