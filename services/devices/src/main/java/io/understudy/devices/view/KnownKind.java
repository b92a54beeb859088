package io.understudy.devices.view;

/**
 * A kind of device that can be configured.
 *
 * @param way {@code SNMP}, {@code SSH} or {@code NETCONF}
 */
public record KnownKind(String name, String title, String way, boolean returnsByItself) {}
