package io.understudy.devices.view;

import java.util.List;

/**
 * A job with its devices, those in trouble first.
 *
 * @param devices at most 500
 */
public record DeviceJobDevices(DeviceJob job, List<JobDevice> devices) {}
