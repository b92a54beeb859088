package io.understudy.presence.home;

import java.util.List;
import java.util.Map;

/**
 * The homes of all groups of the domain, as a node tells them.
 *
 * @param assignment {@code BALANCED}, {@code ACTIVE_STANDBY} or {@code NONE}
 */
public record GroupHomes(
        String assignment, long reloginLeastMillis, long reloginMostMillis, List<Home> homes) {

    /**
     * An instance with a service of kind {@code users}.
     *
     * @param node its home node
     * @param addresses which move with it
     */
    public record Home(String name, String node, List<String> addresses) {

        /** Returns the address that clients are given; empty if there is none. */
        public String address() {
            return addresses.isEmpty() ? "" : addresses.get(0);
        }
    }

    /** Returns the same with the addresses that the presence service itself opens and closes. */
    public GroupHomes with(Map<String, String> addresses) {
        return new GroupHomes(
                assignment,
                reloginLeastMillis,
                reloginMostMillis,
                homes.stream()
                        .map(
                                one ->
                                        addresses.containsKey(one.name())
                                                ? new Home(
                                                        one.name(),
                                                        one.node(),
                                                        List.of(addresses.get(one.name())))
                                                : one)
                        .toList());
    }
}
