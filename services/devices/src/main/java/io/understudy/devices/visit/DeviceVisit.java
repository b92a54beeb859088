package io.understudy.devices.visit;

import io.understudy.devices.visit.Reading.Moment;
import java.util.concurrent.CompletableFuture;

/**
 * One visit to a device, in the words of its kind. Nothing here blocks. Futures fail with {@link
 * io.understudy.devices.speak.DeviceTroubleException}. The next method is called when the future of
 * the one before is complete.
 */
interface DeviceVisit extends AutoCloseable {

    /** Looks at the device, and finds out in what it differs from its intent. */
    CompletableFuture<Reading> read(Moment moment);

    /** Lets go the device's own way back that a push has left which was cut, if there is one. */
    CompletableFuture<Void> keepEarlier();

    /** Makes the changes that the first look has found, with the device's own way back if any. */
    CompletableFuture<Void> change();

    /** Lets the device ask a server for a login. */
    CompletableFuture<LoginAnswer> askForLogin(String user, String password, String server);

    /** Has the next look find the secrets of all servers wrong, which no device shows. */
    void renewSecrets();

    /**
     * Logs in again as administrator while the first session stays open. Fails with {@code
     * NEW_LOGIN_FAILED}.
     */
    CompletableFuture<Void> verifyLogin();

    /** Lets the device's own way back go. */
    CompletableFuture<Void> keep();

    /** Lets the device save. */
    CompletableFuture<Void> save();

    /**
     * Takes back what a push did; what is gone already is no error. The device's timed rollback
     * stays set until {@link #keep}.
     */
    CompletableFuture<Void> takeBack(WayBack way);

    /** Ends the visit, also in the middle of something. Does not block for long. */
    @Override
    void close();
}
