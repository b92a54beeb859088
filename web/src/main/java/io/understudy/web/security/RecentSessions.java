package io.understudy.web.security;

import io.understudy.access.api.AuthenticatedUser;
import io.understudy.access.api.LoginSessions;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The console sessions that have used this node since it started. Sessions are stateless, so this
 * is the only list of them. Thread-safe.
 */
public final class RecentSessions {

    private static final int LIMIT = 200;

    /**
     * A session, with the address of its last request.
     *
     * @param id not a credential
     * @param lastAccess the user's last activity, to the minute; polling does not count
     */
    public record Session(
            String id, String user, String address, Instant started, Instant lastAccess) {}

    private record Entry(Session session, String ticket, String half) {}

    private final Map<String, Entry> entries = new LinkedHashMap<>();

    RecentSessions() {}

    /** Records an authenticated request. Past the limit, the least recently used is forgotten. */
    synchronized void record(AuthenticatedUser user, Asked request) {
        user.session()
                .ifPresent(
                        ticket -> {
                            // A request without the page's secret, such as a download, must not
                            // replace it.
                            Entry former = entries.remove(ticket.id());
                            String half =
                                    request.half() == null && former != null
                                            ? former.half()
                                            : request.half();
                            Session session =
                                    new Session(
                                            ticket.id(),
                                            user.name(),
                                            request.address(),
                                            Instant.ofEpochSecond(ticket.began()),
                                            Instant.ofEpochSecond(ticket.active()));
                            entries.put(ticket.id(), new Entry(session, request.ticket(), half));
                        });
        if (entries.size() > LIMIT) {
            entries.remove(entries.keySet().iterator().next());
        }
    }

    /** Returns those that are still valid, the least recently used first. */
    synchronized List<Session> valid(LoginSessions sessions) {
        entries.values()
                .removeIf(one -> sessions.session(one.ticket(), one.half(), false).isEmpty());
        return entries.values().stream().map(Entry::session).toList();
    }
}
