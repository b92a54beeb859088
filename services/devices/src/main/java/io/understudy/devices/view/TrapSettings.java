package io.understudy.devices.view;

import java.util.List;

/**
 * Both managers receive traps.
 *
 * @param managers their addresses
 * @param port usually 162
 * @param version {@code V2C} or {@code V3}
 * @param community or the name of a user, for version 3; dots for one that is there
 */
public record TrapSettings(List<String> managers, Integer port, String version, String community) {}
