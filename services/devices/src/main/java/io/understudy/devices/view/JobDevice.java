package io.understudy.devices.view;

import java.util.List;

/**
 * A device in a job.
 *
 * @param state {@code WAITING}, {@code RUNNING}, {@code DONE}, {@code NOTHING_TO_DO}, {@code
 *     FAILED}, {@code UNKNOWN} or {@code LEFT}
 * @param step how far it is, while it runs
 * @param sent what it was told, without secrets
 * @param trouble null for none
 */
public record JobDevice(
        long device,
        String name,
        String address,
        String kind,
        String state,
        String step,
        List<DeviceFact> changed,
        List<String> sent,
        DeviceTrouble trouble) {}
