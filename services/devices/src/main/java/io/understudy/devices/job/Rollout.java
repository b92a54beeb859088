package io.understudy.devices.job;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The order in which devices are changed. Of each kind two go first; when both are well, ten more;
 * then all others. The first failure that may be the kind's leaves out the rest of that kind.
 *
 * @param begin those that are changed now
 * @param leave those that are not to be touched any more
 */
record Rollout(List<Long> begin, List<Long> leave) {

    private static final int FIRST = 2;
    private static final int NEXT = 10;

    /**
     * A device in the order of its job.
     *
     * @param ownMatter whether its failure says nothing about others, as it was not reached at all
     */
    record Place(long device, String kind, WorkState state, boolean ownMatter) {}

    /**
     * Says what happens next.
     *
     * @param most how many may be in work at once
     */
    static Rollout of(Collection<Place> places, int most) {
        Map<String, List<Place>> kinds = new TreeMap<>();
        places.forEach(
                place -> kinds.computeIfAbsent(place.kind(), k -> new ArrayList<>()).add(place));
        Rollout next = new Rollout(new ArrayList<>(), new ArrayList<>());
        int free = most - (int) count(places, WorkState.RUNNING);
        for (List<Place> kind : kinds.values()) {
            List<Long> waiting =
                    kind.stream()
                            .filter(place -> place.state() == WorkState.WAITING)
                            .map(Place::device)
                            .toList();
            if (kind.stream().anyMatch(Rollout::stops)) {
                next.leave().addAll(waiting);
            } else {
                int now = Math.min(Math.min(allowed(kind), free), waiting.size());
                next.begin().addAll(waiting.subList(0, Math.max(0, now)));
                free -= Math.max(0, now);
            }
        }
        return next;
    }

    private static boolean stops(Place place) {
        return place.state() == WorkState.UNKNOWN
                || place.state() == WorkState.FAILED && !place.ownMatter();
    }

    /** The next ones begin when all of the last ones are well. */
    private static int allowed(List<Place> kind) {
        int good = (int) kind.stream().filter(place -> place.state().isGood()).count();
        int running = (int) count(kind, WorkState.RUNNING);
        int most = good < FIRST ? FIRST : good < FIRST + NEXT ? FIRST + NEXT : Integer.MAX_VALUE;
        return most - good - running;
    }

    private static long count(Collection<Place> places, WorkState state) {
        return places.stream().filter(place -> place.state() == state).count();
    }
}
