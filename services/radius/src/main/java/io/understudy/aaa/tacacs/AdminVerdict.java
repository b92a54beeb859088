package io.understudy.aaa.tacacs;

import java.util.List;

/**
 * Yes, no, or that this server cannot know: then devices ask the next one, or their own users.
 *
 * @param why in plain words
 * @param rule the row that decided; empty if none did
 * @param told to the device with a yes
 */
record AdminVerdict(Kind kind, String why, String rule, List<String> told) {

    /** The answers. */
    enum Kind {
        YES,
        NO,
        /** The password is right, and the user has a TOTP token. */
        CODE_NEEDED,
        UNKNOWN
    }

    static AdminVerdict yes(String why, String rule, List<String> told) {
        return new AdminVerdict(Kind.YES, why, rule, told);
    }

    static AdminVerdict no(String why, String rule) {
        return new AdminVerdict(Kind.NO, why, rule, List.of());
    }

    static AdminVerdict unknown(String why) {
        return new AdminVerdict(Kind.UNKNOWN, why, "", List.of());
    }
}
