package io.understudy.devices.visit;

import io.understudy.devices.intent.FactDifference;
import io.understudy.devices.snapshot.ConfigurationSnapshot;
import java.util.List;

/**
 * The result of a look at a device.
 *
 * @param preview what would be sent, without secrets
 * @param steps how a change is taken back; only of a first look
 * @param snapshot the configuration as it was read
 */
record Reading(
        List<FactDifference> differences,
        List<String> preview,
        List<List<String>> steps,
        boolean returnsByItself,
        boolean unsaved,
        ConfigurationSnapshot snapshot) {

    /** The moments at which a device is looked at. */
    enum Moment {
        /** Before anything is changed. */
        FIRST,
        /** After the change, which may not be saved yet. */
        CHANGED,
        /** After saving: what the device will know after a restart. */
        SAVED,
        /** After a push was taken back: as before it. */
        BACK
    }

    /** Returns a look that has found nothing to do. */
    static Reading asWanted() {
        return new Reading(
                List.of(), List.of(), List.of(), false, false, ConfigurationSnapshot.EMPTY);
    }
}
