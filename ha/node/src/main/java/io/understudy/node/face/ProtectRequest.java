package io.understudy.node.face;

import io.understudy.core.config.group.InstanceConfiguration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What to protect. A null field is discovered, or has its default.
 *
 * @param application an instance that is to be extended, a profile or a systemd unit
 * @param profile the text of a profile or a saved plan; {@code application} then only names it
 * @param command starts a process instead
 * @param name of the instance; an existing one is extended
 * @param home the node that has the data; by default the one that is asked
 * @param address the virtual IP address with its prefix length
 * @param probe as in a group file; empty for none
 * @param files replace the paths that were found, of which the others become local
 * @param extraFiles are added to them
 * @param jobs are added to those that were found
 * @param units are protected with the application
 * @param local paths of which each host keeps its own
 * @param compare paths that are not replicated, but should be equal on both hosts
 * @param mirror directories that are mirrored although they would be copied; {@code all} converts
 *     an instance's data directories
 * @param copy directories that are copied with a lag instead of being mirrored, or {@code all}
 * @param without units and jobs that are left out
 * @param database as in a group file, where {@code adopt} suffices for a server of the inventory;
 *     empty for none
 * @param confirmed the {@code digest} of the plan that the user has seen
 */
public record ProtectRequest(
        String application,
        String profile,
        List<String> command,
        String name,
        String home,
        String backup,
        String address,
        Map<String, Object> probe,
        List<String> files,
        List<String> extraFiles,
        List<String> jobs,
        List<String> units,
        List<String> local,
        List<String> compare,
        List<String> mirror,
        List<String> copy,
        List<String> without,
        Map<String, Object> database,
        String confirmed) {

    /** Returns the request to add what an instance was seen to use. */
    public static ProtectRequest extending(String instance) {
        return new ProtectRequest(
                instance, null, null, null, null, null, null, null, null, null, null, null, null,
                null, null, null, null, null, null);
    }

    /** Returns what the application is called. */
    public String label() {
        return command != null
                ? Objects.requireNonNullElse(name, "application")
                : Objects.requireNonNullElse(application, "").strip();
    }

    /** Returns the one of these instances that it names in the place of an application. */
    public Optional<InstanceConfiguration> extendedInstance(
            Stream<InstanceConfiguration> instances) {
        return instances
                .filter(
                        one ->
                                command == null
                                        && profile == null
                                        && one.name().value().equals(label()))
                .findFirst();
    }
}
