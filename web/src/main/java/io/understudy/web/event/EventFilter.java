package io.understudy.web.event;

import io.understudy.core.instance.InstanceName;
import io.understudy.core.recovery.EventCode;
import io.understudy.core.view.EventView;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Messages;
import io.understudy.text.Phrase;
import io.understudy.web.problem.Malformed;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Which events are wanted. All that is given must hold; what is not given holds for all.
 *
 * @param instances names of instances; empty: all
 * @param nodes names of nodes; empty: all
 * @param codes stable codes; empty: all
 * @param severities INFO, WARNING, ALARM; empty: all
 * @param since not before this moment
 * @param until not after this moment
 * @param text must be in the sentence, the code or a detail, in whatever case; empty: any
 * @param words the language of the sentence that the reader sees; the English one counts too
 */
record EventFilter(
        Set<String> instances,
        Set<String> nodes,
        Set<String> codes,
        Set<String> severities,
        Optional<Instant> since,
        Optional<Instant> until,
        String text,
        Messages words) {

    private static final int LONGEST_TEXT = 200;
    private static final Set<String> SEVERITIES =
            Arrays.stream(EventCode.Severity.values())
                    .map(Enum::name)
                    .collect(Collectors.toUnmodifiableSet());

    /** What a request gives: each null if it does not; names separated by commas. */
    record Asked(
            String instance,
            String node,
            String code,
            String severity,
            String since,
            String until,
            String text,
            String language) {}

    /**
     * Reads a filter.
     *
     * @throws RefusedException if a time is no time, or the text is too long
     */
    static EventFilter of(Asked asked) throws RefusedException {
        String text = asked.text() == null ? "" : asked.text();
        if (text.length() > LONGEST_TEXT) {
            throw Malformed.because(Phrase.of("value-long", "text", text.length(), LONGEST_TEXT));
        }
        Set<String> severities = names(asked.severity());
        for (String severity : severities) {
            if (!SEVERITIES.contains(severity.toUpperCase(Locale.ROOT))) {
                throw Malformed.value(
                        "severity", severity, Phrase.of("write-one-of", "INFO, WARNING, ALARM"));
            }
        }
        return new EventFilter(
                names(asked.instance()),
                names(asked.node()),
                names(asked.code()),
                severities,
                time("since", asked.since()),
                time("until", asked.until()),
                text.toLowerCase(Locale.ROOT),
                Messages.in(Locale.forLanguageTag(asked.language())));
    }

    private static Set<String> names(String list) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        if (list != null) {
            Arrays.stream(list.split(","))
                    .map(String::strip)
                    .filter(name -> !name.isEmpty())
                    .forEach(names::add);
        }
        return names;
    }

    private static Optional<Instant> time(String name, String text) throws RefusedException {
        if (text == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeException notATime) {
            throw Malformed.value(
                    name, text, Phrase.of("write-offset-time", "2026-01-02T15:30:00+01:00"));
        }
    }

    /** Returns whether every event passes. */
    boolean all() {
        return instances.isEmpty()
                && nodes.isEmpty()
                && codes.isEmpty()
                && severities.isEmpty()
                && since.isEmpty()
                && until.isEmpty()
                && text.isEmpty();
    }

    /** Returns whether {@code event} is wanted. */
    boolean passes(EventView event) {
        return among(instances, event.instance())
                && among(nodes, event.node())
                && among(codes, event.code())
                && among(severities, event.severity())
                && within(event)
                && (text.isEmpty() || says(event));
    }

    private static boolean among(Set<String> wanted, String name) {
        return wanted.isEmpty() || name != null && wanted.contains(name);
    }

    private boolean within(EventView event) {
        if (since.isEmpty() && until.isEmpty()) {
            return true;
        }
        Instant time = OffsetDateTime.parse(event.time()).toInstant();
        return since.filter(time::isBefore).isEmpty() && until.filter(time::isAfter).isEmpty();
    }

    private boolean says(EventView event) {
        Map<String, Object> details = new HashMap<>();
        if (event.node() != null) {
            details.put("node", event.node());
        }
        details.putAll(event.values());
        String sentence =
                words.event(
                        event.code(),
                        Optional.ofNullable(event.instance())
                                .filter(InstanceName::isValid)
                                .map(InstanceName::of),
                        details);
        return contains(sentence)
                || contains(event.message())
                || contains(event.code())
                || details.values().stream().map(String::valueOf).anyMatch(this::contains);
    }

    private boolean contains(String where) {
        return where != null && where.toLowerCase(Locale.ROOT).contains(text);
    }
}
