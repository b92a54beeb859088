package io.understudy.ejb.licences.code;

/**
 * An authorisation code and its use. What only a used code has is empty otherwise.
 *
 * @param months the term from the day of its use; null if it is perpetual
 * @param state UNUSED, USED or REVOKED
 * @param ends the last day of its quantity; empty if it is perpetual
 * @param endUser the organisation that the host file names
 */
public record AuthorisationCode(
        long id,
        String code,
        String product,
        int quantity,
        Integer months,
        String note,
        String creator,
        String created,
        String state,
        String used,
        String ends,
        String licence,
        String node,
        String host,
        String endUser,
        boolean renewal) {}
