package io.understudy.storage.mirror.block;

import java.io.IOException;

/** Keeps a catch-up beside the image until it is whole. For one thread at a time. */
public interface RedoLog {

    /** Takes the messages of a log; their data is valid only during the call. */
    interface Reader {
        void accept(Message message) throws IOException;
    }

    boolean hasRoom(long bytes) throws IOException;

    /** Adds to the log that is being collected, or begins one. */
    void append(Message message) throws IOException;

    /** Makes what was collected the committed log, atomically and durably. */
    void commit() throws IOException;

    /** Drops what was collected and not committed, and makes the rest durable as it is. */
    void discard() throws IOException;

    /** Reads the committed log, if there is one, and then deletes it durably. */
    void replay(Reader reader) throws IOException;
}
