package io.understudy.core.notice;

import io.understudy.core.config.NoticeDestination;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The book of what has been told and what is still to be: kept by the teller, and handed to the
 * other nodes after each change, so that any of them can go on with it.
 *
 * @param read the last event that was looked at for matters
 * @param happened matters that events told of, by what they are about
 * @param open what is remembered of each matter
 * @param made the number of the newest notice
 * @param notices those that some destination has not taken yet, in order
 * @param courses how far each destination is, by its name
 */
public record NoticeBook(
        long read,
        Map<String, Matter> happened,
        Map<String, OpenMatter> open,
        long made,
        List<Notice> notices,
        Map<String, Course> courses) {

    /** More than these are not kept for a destination that does not answer. */
    static final int MOST_NOTICES = 200;

    /** Keeps everything as it is; what an older member did not write is empty. */
    public NoticeBook {
        happened = happened == null ? Map.of() : Map.copyOf(happened);
        open = open == null ? Map.of() : Map.copyOf(open);
        notices = notices == null ? List.of() : List.copyOf(notices);
        courses = courses == null ? Map.of() : Map.copyOf(courses);
    }

    /** Returns a book in which nothing is written, for a log that has come to {@code event}. */
    public static NoticeBook from(long event) {
        return new NoticeBook(event, Map.of(), Map.of(), 0, List.of(), Map.of());
    }

    NoticeBook with(long until, Map<String, Matter> matters) {
        return new NoticeBook(until, matters, open, made, notices, courses);
    }

    NoticeBook with(
            Map<String, Matter> matters, Map<String, OpenMatter> remembered, List<Notice> more) {
        List<Notice> all = new ArrayList<>(notices);
        all.addAll(more);
        long newest = all.isEmpty() ? made : Math.max(made, all.get(all.size() - 1).number());
        int from = Math.max(0, all.size() - MOST_NOTICES);
        return new NoticeBook(
                read, matters, remembered, newest, all.subList(from, all.size()), courses);
    }

    /**
     * Returns the book for a log that has come to {@code last} only: this node lacks what the
     * former teller had last, or the log began anew. What comes is told, perhaps once more, and
     * nothing of long ago.
     */
    public NoticeBook within(long last) {
        if (read <= last) {
            return this;
        }
        Map<String, Course> all = new HashMap<>();
        courses.forEach((name, course) -> all.put(name, course.within(last)));
        return new NoticeBook(last, happened, open, made, notices, all);
    }

    /**
     * Returns the book for these destinations: new ones begin here, and what all have is left out.
     */
    public NoticeBook kept(List<NoticeDestination> destinations) {
        Map<String, Course> present = new TreeMap<>();
        for (NoticeDestination one : destinations) {
            present.put(one.name(), courses.getOrDefault(one.name(), Course.from(read, made)));
        }
        long taken = present.values().stream().mapToLong(Course::notice).min().orElse(made);
        List<Notice> left = notices.stream().filter(n -> n.number() > taken).toList();
        Set<String> gone = EventMatters.ofOthers(happened, present.keySet());
        boolean same = present.equals(courses) && left.size() == notices.size() && gone.isEmpty();
        return same
                ? this
                : new NoticeBook(
                        read, without(happened, gone), without(open, gone), made, left, present);
    }

    private static <T> Map<String, T> without(Map<String, T> all, Set<String> gone) {
        Map<String, T> rest = new HashMap<>(all);
        rest.keySet().removeAll(gone);
        return rest;
    }

    /** Returns the book after a destination has taken a notice. */
    public NoticeBook took(String destination, Notice notice, Instant now) {
        return on(destination, course -> course.took(notice, now));
    }

    /** Returns the book after a destination failed and asked for a pause, which may be zero. */
    public NoticeBook failed(String destination, String why, Instant now, Duration pause) {
        return on(destination, course -> course.failed(why, now, pause));
    }

    /** Returns the book after all of {@code due} was told or left out. */
    public NoticeBook past(String destination, DueNotice due) {
        return on(destination, c -> c.past(due.event(), due.notice(), due.givenUp()));
    }

    private NoticeBook on(String destination, UnaryOperator<Course> change) {
        if (!courses.containsKey(destination)) {
            // It was removed meanwhile.
            return this;
        }
        Map<String, Course> all = new HashMap<>(courses);
        all.computeIfPresent(destination, (name, course) -> change.apply(course));
        return all.equals(courses)
                ? this
                : new NoticeBook(read, happened, open, made, notices, all);
    }
}
