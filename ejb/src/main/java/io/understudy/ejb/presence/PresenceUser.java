package io.understudy.ejb.presence;

import java.util.List;

/**
 * A chat user, as REST shows it.
 *
 * @param home the instance; empty for none
 * @param pinned whether an administrator chose the home
 * @param directory whether the site's directory has the password
 * @param waiting the number of messages that the user has not acknowledged
 * @param version to be sent back with a change
 * @param groups the contact groups, whose members see each other
 * @param disabled by an administrator
 * @param suspended because the directory no longer has the user, or has disabled the account
 */
public record PresenceUser(
        String name,
        String home,
        boolean pinned,
        boolean directory,
        long waiting,
        String version,
        List<String> groups,
        boolean disabled,
        boolean suspended) {}
