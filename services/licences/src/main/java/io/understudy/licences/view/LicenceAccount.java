package io.understudy.licences.view;

import java.util.List;

/**
 * A customer or department.
 *
 * @param site where its products register; empty: here
 * @param synchronised when site and centre last had the same; empty after a change
 * @param role what the caller is in it
 */
public record LicenceAccount(
        long id,
        String name,
        String site,
        String note,
        boolean closed,
        String synchronised,
        String role,
        List<ProductStanding> products) {}
