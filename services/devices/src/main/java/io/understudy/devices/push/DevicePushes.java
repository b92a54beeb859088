package io.understudy.devices.push;

import io.understudy.devices.intent.DeviceIntent;
import java.util.concurrent.CompletableFuture;

/**
 * Compares, changes and changes back one device. Nothing here blocks the caller: each method
 * returns at once, and its future completes on a thread of this object. Do not wait on that thread.
 *
 * <p>So many devices are spoken to at once as {@link PushLimits} says; the others wait for their
 * turn, and their time runs from when it comes. Each call ends within {@link PushLimits#whole} of
 * that, or twice of it if a change has to be taken back, also with a device that hangs, which costs
 * its own slot only. What a device does wrong is a {@link PushTrouble} in the result; a future
 * fails with {@link IllegalArgumentException} only, for an intent or an access that has faults.
 *
 * <p>The same device must not be pushed to twice at the same time; that is the caller's business,
 * as are the order of devices and the end at the first failure.
 */
public interface DevicePushes {

    /**
     * Reads the device and holds it against its intent. Changes nothing. Also the way to look for
     * drift: 1,000 devices by SNMP take seconds, by SSH about a second for each slot and device.
     */
    CompletableFuture<DeviceComparison> compare(DeviceAccess device, DeviceIntent intent);

    /**
     * Makes the device as its intent says, in the steps of {@link PushStep}. Can be repeated at any
     * time: a device that was changed in part is completed, and one that has everything is left
     * alone. If this process dies in the middle, a device with a timed way back returns by itself;
     * for the others {@link #undo} takes what {@link PushWatch#willChange} was given.
     *
     * @param watch is told how far it is; called on a thread of this object
     */
    CompletableFuture<PushOutcome> push(DeviceAccess device, DeviceIntent intent, PushWatch watch);

    /**
     * Takes back what one push did, and nothing else: what others have changed on the device stays.
     * A change that is gone already counts as taken back, so it can be repeated.
     *
     * @param wayBack what {@link PushOutcome#wayBack} or {@link PushWatch#willChange} had
     */
    CompletableFuture<PushOutcome> undo(DeviceAccess device, String wayBack, PushWatch watch);
}
