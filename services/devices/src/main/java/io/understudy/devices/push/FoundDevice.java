package io.understudy.devices.push;

import java.util.Optional;

/**
 * A device as it describes itself.
 *
 * @param kind for {@link DeviceAccess#kind}; empty if no template knows it
 * @param version of its software; empty if it does not say
 * @param says its own description, in one line
 * @param trouble why it could not be asked; the other fields are then empty
 */
public record FoundDevice(String kind, String version, String says, Optional<PushTrouble> trouble) {

    /** Returns what is said of a device that could not be asked. */
    public static FoundDevice not(PushTrouble trouble) {
        return new FoundDevice("", "", "", Optional.of(trouble));
    }
}
