package io.understudy.aaa.session;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.place.PlaceRelease;
import io.understudy.aaa.policy.Realms;
import io.understudy.aaa.session.SessionEvent.Kind;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Applies Starts, updates and Stops to radacct, in the caller's transaction. */
final class SessionBatch {

    private SessionBatch() {}

    static void apply(List<SessionEvent> events, Tables tables, Realms realms) throws SQLException {
        if (events.isEmpty()) {
            return;
        }
        Set<String> keys = events.stream().map(SessionEvent::key).collect(Collectors.toSet());
        Map<String, List<Session>> sessions =
                tables.find(
                        keys,
                        earliest(events, SessionEvent::began),
                        earliest(events, SessionEvent::at));
        keys.forEach(key -> sessions.putIfAbsent(key, new ArrayList<>()));
        InheritedSessions inherited =
                tables.findInherited(
                        events.stream()
                                .filter(
                                        event ->
                                                new SessionMatcher(event)
                                                        .find(sessions.get(event.key()))
                                                        .isEmpty())
                                .toList());
        DayMarks marks = tables.newMarks();
        List<PlaceRelease> releases = new ArrayList<>();
        for (SessionEvent event : events) {
            StopStartCycle cycle = new SessionMatcher(event).cycle(sessions.get(event.key()));
            boolean cycles = cycle.applies();
            Session session = sessionOf(event, sessions.get(event.key()), inherited);
            boolean ends = event.kind() == Kind.STOP && session.stopped == null;
            marks.note(session, event);
            session.take(event);
            if (cycles) {
                cycle.limitTime(session);
            }
            localRealm(event, realms).ifPresent(realm -> session.texts.putIfAbsent("realm", realm));
            if (ends) {
                releases.add(session.release(event.arrived()));
            }
        }
        tables.store(
                sessions.values().stream()
                        .flatMap(List::stream)
                        .filter(session -> session.isChanged)
                        .toList(),
                marks);
        tables.release(releases);
    }

    private static Instant earliest(
            List<SessionEvent> events, Function<SessionEvent, Instant> time) {
        return events.stream().map(time).min(Instant::compareTo).orElseThrow();
    }

    private static Optional<String> localRealm(SessionEvent event, Realms realms) {
        String name = event.packet().text(Attribute.USER_NAME);
        return Stream.of(name.substring(name.lastIndexOf('@') + 1), name.split("\\\\", 2)[0])
                .filter(part -> !part.equals(name))
                .filter(part -> realms.names().contains(part.toLowerCase(Locale.ROOT)))
                .findFirst();
    }

    private static Session sessionOf(
            SessionEvent event, List<Session> sameKey, InheritedSessions inherited) {
        SessionMatcher matcher = new SessionMatcher(event);
        Optional<Session> known = matcher.find(sameKey);
        if (known.isPresent()) {
            return known.get();
        }
        Session session =
                inherited.adopt(event).orElseGet(() -> Tables.begin(event, matcher.cycle(sameKey)));
        sameKey.stream().filter(matcher::supersedes).forEach(older -> older.end(older.updated));
        sameKey.add(0, session);
        return session;
    }
}
