package io.understudy.presence.server;

import io.understudy.presence.home.GroupHomes;
import io.understudy.presence.store.ServerBook;
import java.util.List;
import java.util.Map;

/**
 * The database's word to a presence server, as it was read last.
 *
 * @param otherGroups the working servers of other groups, by node, with the homes that they serve
 */
record Booked(GroupHomes group, ServerBook.Wishes wishes, Map<String, List<String>> otherGroups) {}
