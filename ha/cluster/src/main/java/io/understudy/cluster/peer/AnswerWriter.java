package io.understudy.cluster.peer;

import java.io.DataOutputStream;
import java.io.IOException;

/**
 * Writes the answers on one connection, one at a time, from whatever thread has one.
 *
 * @param watch ends the connection when the caller takes nothing
 */
record AnswerWriter(DataOutputStream out, StallWatch watch) {

    synchronized void send(Frame frame) throws IOException {
        watch.begin();
        try {
            frame.write(out);
            out.flush();
        } finally {
            watch.end();
        }
    }

    /** Sends an answer, if the caller is still there: it repeats what it got no answer to. */
    void offer(Frame frame) {
        try {
            send(frame);
        } catch (IOException e) {
            System.getLogger(AnswerWriter.class.getName())
                    .log(System.Logger.Level.DEBUG, "An answer was not taken", e);
        }
    }
}
