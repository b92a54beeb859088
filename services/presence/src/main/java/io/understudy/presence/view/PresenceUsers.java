package io.understudy.presence.view;

import java.util.List;

/**
 * A page of users.
 *
 * @param total how many fit the search
 * @param next after which the next page begins; empty at the end
 */
public record PresenceUsers(List<PresenceUser> users, long total, String next) {}
