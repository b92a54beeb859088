package io.understudy.core.procedure;

import io.understudy.text.Phrase;

/**
 * The builds on one member's host, each named as in a package's {@code BUILD} file.
 *
 * @param pinned whether it keeps the running build at a restart, although another is installed
 * @param restarting whether a restart has been ordered and this process is still the old one
 * @param failedUpgrade the upgrade whose build did not start here; else null
 * @param obstacle why this member cannot change its build; null if it can, and else the only field
 */
public record MemberRelease(
        String running,
        String installed,
        boolean pinned,
        boolean restarting,
        String failedUpgrade,
        Phrase obstacle) {

    public static MemberRelease unable(Phrase obstacle) {
        return new MemberRelease(null, null, false, false, null, obstacle);
    }

    /** Returns a build's version, which the node's and the witness's packages share. */
    public static String versionOf(String build) {
        return build.replaceFirst("-[0-9a-f]{12}$", "").replace('~', '-');
    }
}
