package io.understudy.licences.view;

import java.util.List;

/**
 * The effect of a signed file.
 *
 * @param kind INVITATION, ENTITLEMENTS, REQUEST or ANSWER
 * @param from the centre's address, or the site's name
 * @param fingerprint of the key that has signed it
 * @param answer what to carry back; null but for a request
 * @param unusedCodes of an invitation: this server's own codes, which a site cannot redeem
 */
public record BroughtFile(
        String kind,
        String from,
        String fingerprint,
        int accounts,
        int entitlements,
        LicenceFile answer,
        List<UnusedCodes> unusedCodes) {

    /** The number of unused authorisation codes with one product and quantity. */
    public record UnusedCodes(String product, long quantity, long count) {}
}
