package io.understudy.licences.view;

import java.util.List;

/**
 * A page of accounts.
 *
 * @param next goes on as {@code after}; empty on the last page
 */
public record LicenceAccounts(List<LicenceAccount> accounts, long total, String next) {}
