package io.understudy.node.task;

/**
 * A job that is running on one of the nodes.
 *
 * @param kind such as {@code backup} or {@code import}
 * @param subject what it works on, such as a database; may be empty
 * @param node where it runs
 * @param since when it started, ISO 8601
 * @param exclusive whether it keeps other jobs of this kind and subject from starting
 * @param done rows of an import or bytes of a backup that are processed
 * @param total the expected number of them; 0 if unknown
 */
public record RunningJob(
        String kind,
        String subject,
        String node,
        String since,
        boolean exclusive,
        long done,
        long total) {}
