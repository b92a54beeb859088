package io.understudy.presence.view;

/**
 * A user of the presence servers.
 *
 * @param home the instance; empty for none
 * @param pinned whether an operator chose the home
 * @param directory whether the site's directory has the password
 * @param waiting how many messages the user has not acknowledged
 */
public record PresenceUser(
        String name, String home, boolean pinned, boolean directory, long waiting) {}
