package io.understudy.ejb.aaa.migration;

import java.util.List;

/**
 * What an import from FreeRADIUS has stored, or would store.
 *
 * @param stored false for a dry run
 * @param addresses of IP pools
 * @param existing how many of the users, groups and clients were there before
 * @param existingNames the first 20 of those
 * @param removed how many users, groups, clients and pool addresses an earlier import brought from
 *     these sources, which no longer have them; only {@code replace} removes them
 * @param removedNames the first 10,000 of those, each after its kind
 * @param kept how many users and clients are not known to come from any import
 * @param keptNames the first 10,000 of those, each after its kind
 */
public record MigrationReport(
        boolean stored,
        int users,
        int groups,
        int clients,
        int sessions,
        int addresses,
        int existing,
        List<String> existingNames,
        int removed,
        List<String> removedNames,
        int kept,
        List<String> keptNames) {}
