package io.understudy.ejb.licences.account;

/**
 * An entitlement near its end.
 *
 * @param account the account's name
 * @param ends the last day
 * @param daysLeft 0 on the last day, negative after it
 */
public record ExpiringLicence(
        String name, String product, String account, String ends, long daysLeft) {}
