package io.understudy.ejb.aaa.quota;

/**
 * A request to raise one of a user's quotas until its period ends.
 *
 * @param attribute such as {@code Max-All-Octets}; may be omitted if the unit fits only one quota
 * @param amount with its unit, such as {@code 5 GB}
 */
public record TopUpRequest(String attribute, String amount) {}
