package io.understudy.licences.view;

/**
 * An account as people enter it; name and site stay as they were made, and so does what is null.
 */
public record AccountEntry(String name, String site, String note, Boolean closed) {}
