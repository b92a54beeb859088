package io.understudy.presence.view;

import java.util.List;

/**
 * The users of a pair, and where they are.
 *
 * @param assignment the group's: {@code BALANCED}, {@code ACTIVE_STANDBY} or {@code NONE}
 * @param dualRegistration whether clients may hold an inactive session
 * @param homeless how many users have no home, and so cannot log in
 * @param waiting how many messages no recipient has acknowledged yet
 */
public record PresenceState(
        String domain,
        int port,
        int linkPort,
        String assignment,
        boolean dualRegistration,
        long homeless,
        long waiting,
        List<UserHome> homes,
        List<PresenceServer> servers) {}
