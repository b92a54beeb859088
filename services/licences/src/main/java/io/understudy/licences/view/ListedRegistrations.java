package io.understudy.licences.view;

import java.util.List;

/**
 * A page of registrations.
 *
 * @param next goes on as {@code after}; empty on the last page
 * @param name by which products are to call
 */
public record ListedRegistrations(
        List<ListedRegistration> registrations, long total, String next, String name) {}
