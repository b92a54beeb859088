package io.understudy.core.copy;

import io.understudy.text.Phrase;
import java.time.Duration;

/**
 * What was measured between a node ("here") and the other one ("there").
 *
 * @param asked which of the two answered the measurements of the other, or did not
 * @param ahead how far the clock there is ahead of that here; negative: behind
 * @param roundTrip from a question to its answer
 * @param sent bits per second from here to there
 * @param received bits per second from there to here
 * @param portThere whether the port there is reached from here
 * @param portHere whether the port here is reached from there
 */
public record LinkFacts(
        String asked,
        Finding<Duration> ahead,
        Finding<Duration> roundTrip,
        Finding<Long> sent,
        Finding<Long> received,
        Finding<Port> portThere,
        Finding<Port> portHere) {

    /** Returns that a node does not answer, and why. */
    public static LinkFacts silent(String asked, Phrase problem) {
        return new LinkFacts(
                asked,
                Finding.none(problem),
                Finding.none(problem),
                Finding.none(problem),
                Finding.none(problem),
                Finding.none(problem),
                Finding.none(problem));
    }

    /** Returns the same as the other node would tell it. */
    public LinkFacts reversed() {
        return new LinkFacts(
                asked,
                new Finding<>(ahead.value().map(Duration::negated), ahead.problem()),
                roundTrip,
                received,
                sent,
                portHere,
                portThere);
    }

    /**
     * An attempt to connect.
     *
     * @param number of the TCP port
     * @param refusal why there was no connection; empty if there was one
     */
    public record Port(int number, Phrase refusal) {

        /** Returns whether there was a connection. */
        public boolean reached() {
            return refusal.toString().isEmpty();
        }
    }
}
