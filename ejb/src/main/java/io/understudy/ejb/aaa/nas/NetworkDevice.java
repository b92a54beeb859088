package io.understudy.ejb.aaa.nas;

import io.understudy.aaa.traffic.ClientActivity;
import java.util.Objects;

/**
 * A NAS as the API shows it, without the shared secret.
 *
 * @param address an IP address, or a range such as {@code 10.0.0.0/24}
 * @param kind the vendor, such as {@code cisco} or {@code other}
 * @param signed whether a Message-Authenticator is required: {@code yes}, {@code no}, or {@code
 *     auto} for once the NAS has sent one
 * @param hasSecret requests of a NAS without a secret are dropped
 * @param coaPort where it takes Disconnect and CoA requests
 * @param version identifies this state; send it with an update to detect edit conflicts
 * @param lastSuccess when either node last served it, in ISO 8601; null if never. Only the list has
 *     this and the following values.
 * @param lastFailure when it last went unserved; a rejected user is not a failure
 * @param lastFailureCause a code such as {@code WRONG_SECRET}
 * @param lastFailureAddress the sender of that request
 */
public record NetworkDevice(
        long id,
        String address,
        String name,
        String kind,
        String signed,
        boolean hasSecret,
        String note,
        int coaPort,
        String version,
        String lastSuccess,
        String lastFailure,
        String lastFailureCause,
        String lastFailureAddress) {
    NetworkDevice with(ClientActivity activity) {
        return new NetworkDevice(
                id,
                address,
                name,
                kind,
                signed,
                hasSecret,
                note,
                coaPort,
                version,
                Objects.toString(activity.lastSuccess(), null),
                Objects.toString(activity.lastFailure(), null),
                activity.failureCause(),
                activity.failureAddress());
    }
}
