package io.understudy.licences.view;

/**
 * The centre of this licence server.
 *
 * @param site what this one is called there
 * @param synchronised when its last answer came
 * @param trouble why the last call failed, in English; empty if it did not
 * @param waiting accounts that the centre does not know as they are
 */
public record CentreState(
        String url,
        String fingerprint,
        String site,
        String synchronised,
        String due,
        String trouble,
        long waiting) {}
