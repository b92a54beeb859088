package io.understudy.node.face;

import java.util.List;
import java.util.Map;

/**
 * What to protect. A null field is discovered, or has its default.
 *
 * @param application a profile or a systemd unit
 * @param command starts a process instead
 * @param name of the instance; an existing one is extended
 * @param home the node that has the data; by default the one that is asked
 * @param address the virtual IP address with its prefix length
 * @param probe as in a group file; empty for none
 * @param files replace the paths that were found
 * @param extraFiles are added to them
 * @param jobs are added to those that were found
 * @param database as in a group file, where {@code adopt} suffices for a server of the inventory;
 *     empty for none
 * @param confirmed the {@code digest} of the plan that the user has seen
 */
public record ProtectRequest(
        String application,
        List<String> command,
        String name,
        String home,
        String backup,
        String address,
        Map<String, Object> probe,
        List<String> files,
        List<String> extraFiles,
        List<String> jobs,
        Map<String, Object> database,
        String confirmed) {}
