package io.understudy.ejb.aaa.voucher;

import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A voucher and its use, without its code.
 *
 * @param name the user name, which is no secret
 * @param firstUse when its first session began; null if it is unused
 * @param seconds online in total
 * @param bytes sent and received in total
 * @param online whether it has an open session, as it may until its device obeys a revocation
 */
public record Voucher(
        String name, State state, String firstUse, long seconds, long bytes, boolean online) {

    /** Whether a voucher can be used. */
    @Schema(name = "VoucherState")
    public enum State {
        UNUSED,
        ACTIVE,
        USED_UP,
        EXPIRED,
        REVOKED,
        /** Its user was deleted. */
        DELETED
    }
}
