package io.understudy.presence.view;

import java.util.List;

/**
 * A group whose nodes run presence servers.
 *
 * @param highAvailability whether it fails over automatically, and allows dual registration
 */
public record PresenceGroup(String name, List<String> nodes, boolean highAvailability) {}
