package io.understudy.core.casting;

/** An arbiter's answer to a request for the casting vote. */
public enum ArbiterAnswer {
    /** This node may take the vote. */
    GRANTED,
    /** The other node has won this term. */
    DENIED,
    /** The arbiter failed or did not answer. */
    UNAVAILABLE
}
