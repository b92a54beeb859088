package io.understudy.presence.home;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The fewest changes of home after which users are spread evenly. */
public final class Homing {

    /** The home of users who have none. */
    public static final String NONE = "";

    private Homing() {}

    /**
     * The users of a home.
     *
     * @param pinned how many an operator has put there; they stay
     */
    public record Share(String home, long users, long pinned) {}

    /** So many users get another home. */
    public record Rehoming(String from, String to, long users) {}

    /**
     * Returns the changes; where there is a choice, the earlier home gets a user.
     *
     * @param homeless how many users have no home
     */
    public static List<Rehoming> even(List<Share> shares, long homeless) {
        if (shares.isEmpty()) {
            return List.of();
        }
        long[] wanted = shares.stream().mapToLong(Share::pinned).toArray();
        long free = homeless + shares.stream().mapToLong(one -> one.users() - one.pinned()).sum();
        for (long given = 0; given < free; given++) {
            wanted[emptiest(shares, wanted)]++;
        }
        Map<String, Long> spare = new LinkedHashMap<>(Map.of(NONE, homeless));
        for (int i = 0; i < wanted.length; i++) {
            spare.put(shares.get(i).home(), Math.max(0, shares.get(i).users() - wanted[i]));
        }
        List<Rehoming> changes = new ArrayList<>();
        for (int i = 0; i < wanted.length; i++) {
            long lacking = wanted[i] - shares.get(i).users();
            for (Map.Entry<String, Long> from : spare.entrySet()) {
                long users = Math.min(lacking, from.getValue());
                if (users > 0) {
                    changes.add(new Rehoming(from.getKey(), shares.get(i).home(), users));
                    from.setValue(from.getValue() - users);
                    lacking -= users;
                }
            }
        }
        return changes;
    }

    /** Of two that are as empty, the one is taken that has such a user already. */
    private static int emptiest(List<Share> shares, long[] wanted) {
        return IntStream.range(0, wanted.length)
                .boxed()
                .min(
                        Comparator.<Integer>comparingLong(i -> wanted[i])
                                .thenComparing(i -> wanted[i] >= shares.get(i).users()))
                .orElseThrow();
    }
}
