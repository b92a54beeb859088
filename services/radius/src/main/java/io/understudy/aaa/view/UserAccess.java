package io.understudy.aaa.view;

import java.util.List;

/**
 * A user's effective policy at this moment, as far as it is the same at every device.
 *
 * @param refusal why the user is blocked, expired or outside the login times; else null
 * @param quota as {@link UserUsage#access}; null if no quota applies
 * @param token whether a login needs a one-time code
 * @param sessions the number of open sessions
 * @param maxSessions null without a limit, or while logins are rejected
 * @param reply the attributes that a login gets, with secrets masked
 * @param conditional whether further rules depend on the device or the request
 */
public record UserAccess(
        String user,
        LoginReason refusal,
        String quota,
        boolean token,
        long sessions,
        Integer maxSessions,
        List<String> reply,
        List<String> pools,
        boolean conditional) {}
