package io.understudy.os.process;

import java.io.File;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The processes of this host at one moment, as /proc shows them. A process that ends while it is
 * being read is simply not there. Zombies count as dead: PID 1 may be slow to reap.
 */
public final class ProcessTable {

    private static final File PROC = new File("/proc");

    private final Map<Long, Entry> entries;
    private final Map<Long, List<Entry>> byParent = new HashMap<>();
    private final Map<Long, List<Entry>> bySession = new HashMap<>();

    private ProcessTable(Map<Long, Entry> entries) {
        this.entries = entries;
        for (Entry entry : entries.values()) {
            byParent.computeIfAbsent(entry.parent(), p -> new ArrayList<>()).add(entry);
            bySession.computeIfAbsent(entry.session(), s -> new ArrayList<>()).add(entry);
        }
    }

    /**
     * One process, named by number and start time together: numbers are used again.
     *
     * @param session the number of its session's leader
     * @param startTicks when it started: field 22 of /proc/PID/stat, in clock ticks since boot
     * @param state the letter of /proc/PID/stat
     */
    public record Entry(long pid, long parent, long session, long startTicks, char state) {

        /** Returns whether it still runs; a zombie does not. */
        public boolean isAlive() {
            return !isOver(state);
        }

        /** Returns its name for good. */
        public ProcessId id() {
            return new ProcessId(pid, startTicks);
        }
    }

    /** Reads all processes; takes some milliseconds. */
    public static ProcessTable read() {
        Map<Long, Entry> entries = new HashMap<>();
        numbers().forEach(pid -> entry(pid).ifPresent(e -> entries.put(pid, e)));
        return new ProcessTable(entries);
    }

    /** Returns the numbers of all processes of this host. */
    public static List<Long> numbers() {
        String[] all = PROC.list();
        if (all == null) {
            throw new IllegalStateException(
                    "cannot read " + PROC + ": mount it, the guard cannot work without");
        }
        return Stream.of(all)
                .filter(name -> Character.isDigit(name.charAt(0)))
                .map(Long::valueOf)
                .toList();
    }

    /** Reads one process; empty if there is none of that number. */
    public static Optional<Entry> entry(long pid) {
        return StatLine.of(pid)
                .map(
                        line ->
                                new Entry(
                                        pid,
                                        line.field(StatLine.PARENT),
                                        line.field(StatLine.SESSION),
                                        line.field(StatLine.START),
                                        line.state()));
    }

    /** Returns whether a process or thread in this state runs no more. */
    static boolean isOver(char state) {
        return state == 'Z' || state == 'X' || state == 'x';
    }

    /** Returns whether exactly this process still runs. */
    public boolean isAlive(ProcessId process) {
        Entry entry = entries.get(process.pid());
        return entry != null && entry.startTicks() == process.startTicks() && entry.isAlive();
    }

    /** Returns the living descendants of those of {@code roots} that live, without the roots. */
    public Set<ProcessId> descendants(Set<ProcessId> roots) {
        return below(roots, Set.of());
    }

    /**
     * Returns the living descendants of {@code roots} and the living members of sessions that a
     * root leads, without the roots themselves. A root that is dead contributes what is left of its
     * session only.
     */
    public Set<ProcessId> family(Set<ProcessId> roots) {
        Set<Long> sessions = new LinkedHashSet<>();
        for (ProcessId root : roots) {
            Entry entry = entries.get(root.pid());
            if (entry == null || entry.startTicks() == root.startTicks()) {
                sessions.add(root.pid());
            }
        }
        return below(roots, sessions);
    }

    private Set<ProcessId> below(Set<ProcessId> roots, Set<Long> sessions) {
        Set<Long> inside = new LinkedHashSet<>();
        roots.stream().filter(this::isAlive).forEach(root -> inside.add(root.pid()));
        Set<ProcessId> found = new LinkedHashSet<>();
        Deque<Entry> left = new ArrayDeque<>();
        inside.forEach(pid -> left.addAll(byParent.getOrDefault(pid, List.of())));
        sessions.forEach(session -> left.addAll(bySession.getOrDefault(session, List.of())));
        while (!left.isEmpty()) {
            Entry entry = left.poll();
            if (entry.isAlive() && inside.add(entry.pid())) {
                found.add(entry.id());
                left.addAll(byParent.getOrDefault(entry.pid(), List.of()));
            }
        }
        found.removeAll(roots);
        return found;
    }
}
