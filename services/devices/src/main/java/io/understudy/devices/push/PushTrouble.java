package io.understudy.devices.push;

import io.understudy.devices.view.DeviceTrouble;
import java.util.Map;

/**
 * A trouble with a device.
 *
 * @param cause for programs, and for pages in each language
 * @param values for the text of the page, by the names that {@link Cause} gives; no secrets, but
 *     words of the device, so they stay text everywhere
 * @param words in English: cause, object and next step
 */
public record PushTrouble(Cause cause, Map<String, String> values, String words) {

    public PushTrouble {
        values = Map.copyOf(values);
    }

    /** Returns it as it is kept and shown. */
    public DeviceTrouble shown() {
        return new DeviceTrouble(cause.name(), values, words);
    }

    /** The causes, each with the names of its values. */
    public enum Cause {
        /** No connection: {@code address}, {@code why}. */
        NOT_REACHED,
        /** Connected, and then no answer in time: {@code command}, {@code seconds}. */
        HANGS,
        /** Password, key or community refused: {@code user}. */
        LOGIN_REFUSED,
        /** A host key that nobody has accepted yet: {@code found}. */
        HOST_KEY_NEW,
        /** Another host key than the accepted one: {@code accepted}, {@code found}. */
        HOST_KEY_CHANGED,
        /** Only algorithms that are no longer safe: {@code why}. */
        OLD_ALGORITHMS,
        /** The user may not change the device: {@code why}. */
        NO_RIGHT,
        /** No template of that name, or none that knows the device: {@code kind}. */
        UNKNOWN_KIND,
        /** The device is of another kind than entered: {@code kind}, {@code found}. */
        OTHER_KIND,
        /** Such devices cannot be given this intent in this way: {@code what}. */
        NOT_POSSIBLE,
        /** The device refused a command: {@code command}, {@code answer}. */
        COMMAND_REFUSED,
        /** The device asks something that the template does not know: {@code question}. */
        QUESTION,
        /** An answer that makes no sense, or is too long: {@code command}, {@code why}. */
        BAD_ANSWER,
        /** The device prints text in another encoding than is set for it. */
        OTHER_ENCODING,
        /** The device said ok and did not do it: {@code what}. */
        NOT_DONE,
        /** No test login arrived at a server: {@code server}. */
        NO_TEST_LOGIN,
        /** A test login arrived, but the device took no answer to it: {@code server}. */
        NO_TEST_ANSWER,
        /** A new administrator login failed after the change: {@code why}. */
        NEW_LOGIN_FAILED,
        /** After a rollback the configuration differs from the one read before: {@code what}. */
        NOT_RESTORED,
        /** The device has a scheme whose name differs only in case: {@code found}. */
        NAME_CONFLICT,
        /** Logins use other schemes than the group's: {@code scheme}, {@code used}. */
        SCHEME_NOT_USED,
        /** No login on the device uses RADIUS: {@code scheme}, {@code example}. */
        NO_SCHEME_IN_USE,
        /** A built-in group asks another server first: {@code scheme}, {@code first}. */
        ORDER_FIXED,
        /** The device has a rollback timer and refused to start it: {@code answer}. */
        ROLLBACK_NOT_SET,
        /** An undo would remove a later change: {@code what}. */
        CHANGED_SINCE,
        /** The device did not save: {@code answer}. */
        NOT_SAVED,
        /** Others are configuring the device now: {@code who}. */
        IN_USE,
        /** The way back could not be kept, so nothing was changed: {@code why}. */
        WAY_BACK_NOT_KEPT,
        /** It took longer than a call may: {@code seconds}. */
        TOO_LONG,
        /** Too many devices wait already: {@code waiting}. */
        TOO_MANY
    }
}
