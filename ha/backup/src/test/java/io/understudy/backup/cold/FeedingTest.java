package io.understudy.backup.cold;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.text.Phrase;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.junit.jupiter.api.Test;

class FeedingTest {

    private static final byte[] DUMP = {1, 2, 3};

    @Test
    void givesTheWholeDump() throws Exception {
        ByteArrayOutputStream taken = new ByteArrayOutputStream();
        Feeding.feed(new ByteArrayInputStream(DUMP), new Loading(taken, null));
        assertArrayEquals(DUMP, taken.toByteArray());
    }

    /** A broken pipe is all that the writer sees of a full disk. */
    @Test
    void tellsWhatTheEngineComplainsOf() {
        LoadingDump full =
                new Loading(
                        broken(),
                        new EngineException(
                                Phrase.plain("the disk is full"), Phrase.plain("Make room.")));
        EngineException told =
                assertThrows(
                        EngineException.class,
                        () -> Feeding.feed(new ByteArrayInputStream(DUMP), full));
        assertEquals("the disk is full", told.getMessage());
    }

    @Test
    void tellsOfAnEngineThatEndedWithoutAWord() {
        LoadingDump silent = new Loading(broken(), null);
        IOException told =
                assertThrows(
                        IOException.class,
                        () -> Feeding.feed(new ByteArrayInputStream(DUMP), silent));
        assertEquals("Broken pipe", told.getMessage());
    }

    /** Asked then, the engine would only say that the dump is cut. */
    @Test
    void aDumpThatCannotBeReadIsNotTheEnginesFault() {
        InputStream damaged =
                new InputStream() {
                    @Override
                    public int read() throws IOException {
                        throw new IOException("damaged");
                    }
                };
        LoadingDump load =
                new Loading(
                        new ByteArrayOutputStream(),
                        new EngineException(Phrase.plain("cut"), Phrase.plain("-")));
        IOException told = assertThrows(IOException.class, () -> Feeding.feed(damaged, load));
        assertEquals("damaged", told.getMessage());
    }

    private static OutputStream broken() {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                throw new IOException("Broken pipe");
            }
        };
    }

    /** An engine that takes a dump, or ends with a complaint. */
    private record Loading(OutputStream content, EngineException complaint) implements LoadingDump {

        @Override
        public void finish() throws EngineException {
            if (complaint != null) {
                throw complaint;
            }
        }

        @Override
        public void close() {}
    }
}
