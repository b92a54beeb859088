package io.understudy.presence.view;

/**
 * An instance at which users are homed.
 *
 * @param node the instance's home node
 * @param address which its users' clients are given; empty if it has none
 * @param users how many are homed at it
 */
public record UserHome(String name, String node, String address, long users) {}
