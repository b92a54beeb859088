package io.understudy.aaa.session;

import io.understudy.aaa.packet.AddressRange;
import io.understudy.aaa.place.PlaceRelease;
import io.understudy.aaa.session.SessionEvent.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** A row of radacct while records are brought in. Each record may come twice, and in any order. */
final class Session {

    /** By how much two reckonings of one session's start may differ. */
    static final Duration INACCURACY = Duration.ofSeconds(60);

    /** The attribute with the number that a device gives a session. */
    static final int NUMBER = 44;

    /** Why a session has ended of which its device says nothing any more. */
    static final String LOST = "Lost-Service";

    /** Why a session has ended whose device has restarted or reused its ID. */
    static final String REBOOT = "NAS-Reboot";

    /** Columns of text, each with the attribute that fills it. */
    static final Map<String, Integer> TEXTS =
            Map.ofEntries(
                    Map.entry("username", 1),
                    Map.entry("nasportid", 87),
                    Map.entry("nasporttype", 61),
                    Map.entry("acctauthentic", 45),
                    Map.entry("calledstationid", 30),
                    Map.entry("callingstationid", 31),
                    Map.entry("servicetype", 6),
                    Map.entry("framedprotocol", 7),
                    Map.entry("framedipaddress", 8),
                    Map.entry("framedipv6address", 168),
                    Map.entry("framedipv6prefix", 97),
                    Map.entry("framedinterfaceid", 96),
                    Map.entry("delegatedipv6prefix", 123));

    final String uniqueId;
    final String sessionId;
    final String device;
    final Map<String, String> texts = new HashMap<>();

    /** Null in a row of FreeRADIUS. */
    String key;

    /** The source of its latest record; null in a row of FreeRADIUS or an earlier release. */
    String client;

    Instant began;
    Instant updated;
    Instant stopped;
    long interval;
    long seconds;
    long received;
    long sent;
    String cause;
    String connectedAs;
    String endedAs;
    String classValue;
    boolean isChanged;

    Session(
            String key,
            String uniqueId,
            String sessionId,
            String device,
            Instant began,
            Instant updated,
            Instant stopped) {
        this.key = key;
        this.uniqueId = uniqueId;
        this.sessionId = sessionId;
        this.device = device;
        this.began = began;
        this.updated = updated;
        this.stopped = stopped;
    }

    /**
     * Takes over what an event says. Counters only rise, and what has ended stays ended, unless it
     * was for silence.
     */
    void take(SessionEvent event) {
        isChanged = true;
        boolean latest = !event.at().isBefore(updated);
        TEXTS.forEach(
                (column, type) -> {
                    String text = event.text(type);
                    if (text != null && (latest || !texts.containsKey(column))) {
                        texts.put(column, text);
                    }
                });
        if (!texts.containsKey("nasportid") && event.text(5) != null) {
            texts.put("nasportid", event.text(5));
        }
        client = latest || client == null ? event.client() : client;
        if (isReopenedBy(event)) {
            stopped = null;
            cause = null;
        }
        if (event.kind() == Kind.INTERIM && event.at().isAfter(updated)) {
            interval = Duration.between(updated, event.at()).toSeconds();
        }
        updated = latest ? event.at() : updated;
        boolean mayWrap = event.seconds() > seconds && !event.statesGigawords();
        seconds = Math.max(seconds, event.seconds());
        received = advance(received, event.received(), mayWrap);
        sent = advance(sent, event.sent(), mayWrap);
        classValue = classValue == null ? event.text(25) : classValue;
        if (event.kind() == Kind.STOP && stopped == null && !event.statesSeconds()) {
            seconds = Math.max(seconds, Duration.between(began, event.at()).toSeconds());
        }
        String connection = event.text(77);
        if (event.kind() == Kind.STOP) {
            stopped = stopped == null || event.at().isBefore(stopped) ? event.at() : stopped;
            cause = event.text(49) == null ? cause : event.text(49);
            endedAs = connection == null ? endedAs : connection;
        } else if (connectedAs == null) {
            connectedAs = connection;
        }
    }

    /** A restart may have been that of another device with the same addresses. */
    private boolean isReopenedBy(SessionEvent event) {
        if (event.kind() == Kind.START || !hasPresumedEnd() || !event.at().isAfter(stopped)) {
            return false;
        }
        return LOST.equals(cause)
                || (event.began().isBefore(stopped)
                        && began.plusSeconds(event.seconds())
                                .isAfter(stopped.plus(SessionMatcher.ROUNDING)));
    }

    /**
     * Without Gigawords a counter wraps at 32 bits. A step of less than half of that is followed.
     */
    private static long advance(long stored, long reported, boolean mayWrap) {
        int step = (int) (reported - stored);
        return mayWrap && reported != 0 && step > 0 ? stored + step : Math.max(stored, reported);
    }

    boolean hasPresumedEnd() {
        return stopped != null && (LOST.equals(cause) || REBOOT.equals(cause));
    }

    boolean isFromOtherClient(SessionEvent event) {
        return client != null
                && !Arrays.equals(
                        AddressRange.address(client), AddressRange.address(event.client()));
    }

    /** Returns what frees the session's place under a limit of sessions. */
    PlaceRelease release(Instant stopArrived) {
        return new PlaceRelease(
                texts.get("username"),
                device,
                texts.get("nasportid"),
                texts.get("nasporttype"),
                texts.get("callingstationid"),
                Duration.between(began, stopped),
                stopArrived);
    }

    /** Ends a session whose end nobody told: its device has begun anew. */
    void end(Instant at) {
        if (stopped == null) {
            isChanged = true;
            stopped = at.isBefore(updated) ? updated : at;
            cause = REBOOT;
        }
    }
}
