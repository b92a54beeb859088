package io.understudy.core.view;

import java.util.List;

/**
 * What is installed on a node's host and could be protected.
 *
 * @param complete false if the node did not answer, or could not list it
 * @param units its systemd services; none on a host without systemd
 * @param databases the servers in the distribution's usual places that are not adopted yet
 */
public record HostInventory(
        String node, boolean complete, List<InstalledUnit> units, List<InstalledServer> databases) {

    public HostInventory {
        units = List.copyOf(units);
        databases = List.copyOf(databases);
    }

    /** A systemd service, named with its suffix. */
    public record InstalledUnit(String name, boolean running) {}

    /** A database server, by the group file's keys {@code engine}, {@code adopt} and port. */
    public record InstalledServer(String engine, String directory, int port) {}

    public static HostInventory unknown(String node) {
        return new HostInventory(node, false, List.of(), List.of());
    }
}
