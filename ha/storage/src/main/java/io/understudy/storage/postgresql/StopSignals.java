package io.understudy.storage.postgresql;

import io.understudy.host.process.ReadySignal;
import io.understudy.os.process.ProcessId;
import java.io.IOException;

/**
 * The signals of an orderly stop, made ready while clients still work.
 *
 * @param stop PostgreSQL's fast shutdown: sessions end, everything is written
 * @param leave the immediate one, for a server that has written everything and only tells the last
 *     who knock that it is closed; its standby always does, which takes tens of milliseconds
 */
record StopSignals(ReadySignal stop, ReadySignal leave) implements AutoCloseable {

    /** The name of the first, without SIG. */
    static final String STOP = "INT";

    private static final String LEAVE = "QUIT";

    static StopSignals of(ProcessId server) throws IOException {
        ReadySignal stop = ReadySignal.of(server, STOP);
        try {
            return new StopSignals(stop, ReadySignal.of(server, LEAVE));
        } catch (IOException e) {
            stop.close();
            throw e;
        }
    }

    @Override
    public void close() {
        stop.close();
        leave.close();
    }
}
