package io.understudy.ejb.licences.pair;

import io.understudy.licences.file.LicenceGrant;
import java.util.List;

/**
 * A licence for a pair, activated on one node.
 *
 * @param role MAIN or STANDBY
 * @param host that the node had then
 * @param mainHost for which the licence was made
 * @param ends the last day; empty: no end
 * @param state VALID, ENDED, or REPLACED where the node has another host by now
 * @param quantity the sum of the grants today; 0 if the licence has none
 */
public record PairActivation(
        long id,
        String node,
        String role,
        String host,
        String licence,
        String product,
        String mainHost,
        String mainClass,
        String ends,
        String state,
        long quantity,
        List<LicenceGrant> grants) {}
