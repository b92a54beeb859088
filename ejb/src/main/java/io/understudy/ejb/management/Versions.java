package io.understudy.ejb.management;

import io.understudy.os.io.Digests;
import io.understudy.part.control.ServiceException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * Optimistic locking by content. Daemons and other tools write the same tables, so a version column
 * would miss their changes.
 */
public final class Versions {

    /** The version with which a client asks for a new object. */
    public static final String ABSENT = "none";

    private static final int BYTES = 8;

    private Versions() {}

    /**
     * Returns a digest of an object's editable values. Readers see it: pass no cleartext secret.
     */
    public static String of(Object... values) {
        MessageDigest digest;
        digest = Digests.sha256();
        for (Object value : values) {
            String text = value == null ? "-" : value.toString().length() + ":" + value;
            digest.update(text.getBytes(StandardCharsets.UTF_8));
        }
        return HexFormat.of().formatHex(digest.digest(), 0, BYTES);
    }

    /**
     * Refuses a change that is based on an outdated version.
     *
     * @param given the version that the client has read; null or empty skips the check
     */
    public static void check(String given, String current, String name) throws ServiceException {
        if (given != null && !given.isEmpty() && !given.equals(current)) {
            throw new ServiceException(ServiceException.Kind.EDIT_CONFLICT, "edit-conflict", name);
        }
    }

    /** As {@link #check(String, String, String)}, for a request that may also create the object. */
    public static void check(String given, boolean exists, String current, String name)
            throws ServiceException {
        if (!ABSENT.equals(given)) {
            check(given, current, name);
        } else if (exists) {
            throw new ServiceException(
                    ServiceException.Kind.EDIT_CONFLICT, "name-taken-open", name);
        }
    }
}
