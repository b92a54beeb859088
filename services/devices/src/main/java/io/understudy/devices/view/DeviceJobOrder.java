package io.understudy.devices.view;

import java.util.List;

/**
 * A job that somebody wants.
 *
 * @param kind {@code CHECK}, {@code PUSH} or {@code UNDO}
 * @param group whose devices; empty for all, which only a check may
 * @param devices only these; null or empty: all of the group, for a push those that differ
 * @param undoes the push to be undone
 */
public record DeviceJobOrder(String kind, String group, List<Long> devices, Long undoes) {}
