package io.understudy.licences.file;

import io.understudy.licences.view.Entitlement;
import java.util.List;

/**
 * Accounts of a site, each with all its entitlements.
 *
 * @param recipient the site's fingerprint
 * @param number of the newest request that the centre has taken; 0 in a file of entitlements
 * @param taken whether that is the one which this answers
 * @param issuedMillis by the centre's clock, which is compared with itself only
 * @param url where the centre wants to be called
 */
public record CentreAnswer(
        String recipient,
        long number,
        boolean taken,
        long issuedMillis,
        String url,
        List<Entitled> accounts) {

    /** An account with its entitlements. */
    public record Entitled(String name, String note, List<Entitlement> entitlements) {}

    /** Returns how many entitlements it has. */
    public int entitlements() {
        return accounts.stream().mapToInt(one -> one.entitlements().size()).sum();
    }
}
