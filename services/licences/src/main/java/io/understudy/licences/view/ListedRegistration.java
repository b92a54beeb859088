package io.understudy.licences.view;

/**
 * One installation of a product.
 *
 * @param state ACTIVE; LAPSED after a long silence; LEFT
 * @param called the name by which it called last
 * @param clockOffSeconds by how much its clock is ahead; 0 if it is about right
 * @param cloned when a second product last spoke with its identity
 * @param cloneHost what that one called its host
 */
public record ListedRegistration(
        String identity,
        long accountId,
        String account,
        String product,
        String host,
        String version,
        String state,
        String registered,
        String seen,
        int used,
        long reports,
        String called,
        long clockOffSeconds,
        String cloned,
        String cloneHost) {}
