package io.understudy.licences.view;

/**
 * A licence server whose centre this one is.
 *
 * @param url what its products are told
 * @param seen its last request; empty before the first
 */
public record ListedSite(
        long id, String name, String url, String fingerprint, String seen, long accounts) {}
