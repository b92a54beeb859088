package io.understudy.storage.mirror;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Maps the user or group IDs in an image to those of this host, by their names. Every ID has
 * exactly one counterpart, so accounts that the image does not know yet can own files too.
 * Immutable.
 *
 * @param toHost the IDs of the image that are others on this host
 */
record OwnerMap(NavigableMap<Long, Long> toHost) {

    /** Where the files of an account go that this host lacks, if another one has its ID here. */
    private static final long NOBODYS = 0x7f000000L;

    private static final long END = 0xffffffffL;

    /**
     * @param image the IDs in the image, by name
     * @param host this host's
     */
    static OwnerMap of(Map<String, Long> image, Map<String, Long> host) {
        NavigableMap<Long, Long> map = new TreeMap<>(Map.of(0L, 0L));
        Set<Long> taken = new HashSet<>(Set.of(0L));
        new TreeMap<>(image)
                .forEach(
                        (name, id) -> {
                            if (host.containsKey(name)
                                    && !map.containsKey(id)
                                    && taken.add(host.get(name))) {
                                map.put(id, host.get(name));
                            }
                        });
        Set<Long> used = new HashSet<>(host.values());
        for (long id : new TreeSet<>(image.values())) {
            if (!map.containsKey(id)) {
                long free = id;
                while (used.contains(free) || !taken.add(free)) {
                    free = Math.max(free + 1, NOBODYS);
                }
                map.put(id, free);
            }
        }
        // An ID of the host that stands for another one leaves its own without a counterpart.
        Iterator<Long> spare =
                map.keySet().stream().filter(id -> !taken.contains(id)).toList().iterator();
        taken.stream()
                .filter(id -> !map.containsKey(id))
                .sorted()
                .toList()
                .forEach(id -> map.put(id, spare.next()));
        map.entrySet().removeIf(one -> one.getKey().equals(one.getValue()));
        return new OwnerMap(map);
    }

    boolean isIdentity() {
        return toHost.isEmpty();
    }

    /** Returns the image's IDs after this host's accounts were added to them. */
    Map<String, Long> extend(Map<String, Long> image, Map<String, Long> host) {
        Map<Long, Long> toImage = new HashMap<>();
        toHost.forEach((inImage, onHost) -> toImage.put(onHost, inImage));
        Map<String, Long> own = new TreeMap<>();
        host.forEach((name, id) -> own.put(name, toImage.getOrDefault(id, id)));
        Set<Long> ownIds = new HashSet<>(own.values());
        Map<String, Long> all = new TreeMap<>(image);
        all.values().removeIf(ownIds::contains);
        all.putAll(own);
        return all;
    }

    /** Returns it as /proc/PID/uid_map takes it; see user_namespaces(7). */
    String lines() {
        StringBuilder lines = new StringBuilder();
        long next = 0;
        for (Map.Entry<Long, Long> one : toHost.entrySet()) {
            if (one.getKey() > next) {
                lines.append(next + " " + next + " " + (one.getKey() - next) + "\n");
            }
            lines.append(one.getKey() + " " + one.getValue() + " 1\n");
            next = one.getKey() + 1;
        }
        return lines + (next < END ? next + " " + next + " " + (END - next) + "\n" : "");
    }

    /** Reads the first and third field of each line, as /etc/passwd and /etc/group have them. */
    static Map<String, Long> parse(List<String> lines) {
        Map<String, Long> ids = new TreeMap<>();
        lines.stream()
                .map(line -> line.split(":", -1))
                .filter(fields -> fields.length > 2 && fields[2].matches("\\d{1,10}"))
                .forEach(fields -> ids.putIfAbsent(fields[0], Long.valueOf(fields[2])));
        return ids;
    }

    static String format(Map<String, Long> ids) {
        return ids.entrySet().stream()
                .map(one -> one.getKey() + "::" + one.getValue() + "\n")
                .collect(Collectors.joining());
    }
}
