package io.understudy.core.view;

import java.util.List;

/**
 * The set-aside database copies of an instance: the body of {@code GET
 * /api/v1/instances/{name}/set-aside}. Each may hold writes that no other copy has.
 *
 * @param copies those of all nodes that answered, newest first
 * @param unanswered the nodes that did not answer; they may have more
 */
public record SetAsideView(List<SetAsideCopy> copies, List<String> unanswered) {

    /**
     * One copy.
     *
     * @param id names it for {@code DELETE}
     * @param time when it was set aside, ISO 8601
     * @param bytes its size on disk
     * @param path its directory on that node
     */
    public record SetAsideCopy(
            String id, String node, String database, String time, long bytes, String path) {}
}
