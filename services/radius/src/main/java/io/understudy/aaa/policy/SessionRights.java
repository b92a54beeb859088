package io.understudy.aaa.policy;

import io.understudy.aaa.packet.Attribute;
import java.util.List;

/**
 * The result of applying the rules to an accounting packet.
 *
 * @param reply the attributes that a login would get
 * @param exact whether the packet has every attribute that selects among the user's groups
 */
public record SessionRights(Status status, LoginTerms terms, List<Attribute> reply, boolean exact) {

    /** Whether the user may be online. */
    public enum Status {
        ADMITTED,
        /** Blocked, expired or outside the login times. */
        DENIED,
        /**
         * No rule admits this packet. That is also so for a visitor or an anonymous outer identity.
         */
        UNMATCHED,
        /** A rule cannot be applied, or the directory was not asked. This ends no session. */
        UNKNOWN
    }

    /** Returns rights without quotas or reply. */
    public static SessionRights without(Status status) {
        return new SessionRights(status, LoginTerms.NONE, List.of(), false);
    }
}
