package io.understudy.licences.view;

import java.util.List;

/**
 * The name that products are told, as it is or as it would be.
 *
 * @param findings NOT_RESOLVED, NOT_VIRTUAL, BOTH_FAMILIES
 * @param possible whether none of them forbids it
 * @param virtual the instance's virtual addresses
 * @param others how many registrations call by another name
 * @param former names that the certificate keeps for those
 */
public record NameReport(
        String name,
        String url,
        List<String> findings,
        boolean possible,
        List<String> virtual,
        long others,
        List<String> former) {}
