package io.understudy.licences.view;

/**
 * The effect of a signed file.
 *
 * @param kind INVITATION, ENTITLEMENTS, REQUEST or ANSWER
 * @param from the centre's address, or the site's name
 * @param fingerprint of the key that has signed it
 * @param answer what to carry back; null but for a request
 */
public record BroughtFile(
        String kind,
        String from,
        String fingerprint,
        int accounts,
        int entitlements,
        LicenceFile answer) {}
