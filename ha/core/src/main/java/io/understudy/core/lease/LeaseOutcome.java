package io.understudy.core.lease;

/** The voters' word on a claim or a renewal. */
public enum LeaseOutcome {
    /** Two votes last for the whole length, counted from before the node asked. */
    GIVEN,
    /** Another node has the votes, or this node's were taken back by a proof of its death. */
    REFUSED,
    /** Two voters did not answer in time; votes that were given before still count. */
    UNANSWERED
}
