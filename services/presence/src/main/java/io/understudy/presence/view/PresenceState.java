package io.understudy.presence.view;

import java.util.List;

/**
 * The users of a chat domain, and where they are.
 *
 * @param assignment the first group's: {@code BALANCED}, {@code ACTIVE_STANDBY} or {@code NONE}
 * @param dualRegistration whether clients may hold an inactive session, in groups with high
 *     availability
 * @param homeless how many users have no home, and so cannot log in
 * @param waiting how many messages no recipient has acknowledged yet
 * @param groups the one with the database first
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
        List<PresenceServer> servers,
        List<PresenceGroup> groups,
        String webClient) {

    public PresenceState {
        groups = List.copyOf(groups);
    }
}
