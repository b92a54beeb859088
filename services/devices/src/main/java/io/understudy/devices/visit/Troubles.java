package io.understudy.devices.visit;

import io.understudy.devices.push.PushTrouble;
import io.understudy.devices.speak.DeviceTroubleException;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Troubles of devices, out of the futures that failed with them. */
final class Troubles {

    private Troubles() {}

    /** Returns the trouble; empty if it is not the device that has failed. */
    static Optional<PushTrouble> find(Throwable why) {
        return inner(why) instanceof DeviceTroubleException trouble
                ? Optional.of(trouble.trouble())
                : Optional.empty();
    }

    /**
     * Returns the trouble.
     *
     * @throws CompletionException if it is not the device that has failed
     */
    static PushTrouble of(Throwable why) {
        return find(why).orElseThrow(() -> new CompletionException(inner(why)));
    }

    private static Throwable inner(Throwable why) {
        return why instanceof CompletionException && why.getCause() != null ? why.getCause() : why;
    }
}
