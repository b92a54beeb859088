package io.understudy.core.config;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The destinations that are told what is the matter with the cluster, and how often.
 *
 * @param language in which people are told: a tag like {@code zh-CN}
 * @param repeatAlarms after how long an alarm that lasts is told again
 * @param repeatWarnings the same of a warning
 * @param destinations in the order in which they were written; each name once
 * @param agent what answers questions by SNMP on each node; empty: nothing does
 */
public record NoticeSettings(
        String language,
        Duration repeatAlarms,
        Duration repeatWarnings,
        List<NoticeDestination> destinations,
        Optional<AgentSettings> agent) {

    /** No destination is told anything. */
    public static final NoticeSettings NONE =
            new NoticeSettings(
                    "en", Duration.ofHours(1), Duration.ofDays(1), List.of(), Optional.empty());

    /** Keeps the lists as they are. */
    public NoticeSettings {
        destinations = List.copyOf(destinations);
    }

    /**
     * The agent that answers questions by SNMP.
     *
     * @param port by UDP, at each node's address
     * @param access whom it answers
     */
    public record AgentSettings(int port, SnmpAccess access) {}

    /** Returns the language as Java knows it. */
    public Locale locale() {
        return Locale.forLanguageTag(language);
    }

    /** Returns the destination of that name. */
    public Optional<NoticeDestination> destination(String name) {
        return destinations.stream().filter(d -> d.name().equals(name)).findFirst();
    }

    /** Returns the settings as clients see them; {@link #completedBy} restores the secrets. */
    public NoticeSettings withoutSecrets() {
        return new NoticeSettings(
                language,
                repeatAlarms,
                repeatWarnings,
                destinations.stream().map(NoticeDestination::withoutSecrets).toList(),
                agent.map(a -> new AgentSettings(a.port(), a.access().withSecrets(secret -> ""))));
    }

    /**
     * Returns the same with the secrets that {@code kept} has, where none is written: a destination
     * has those of the same name, as long as they go to the same place, and one with a new name
     * those of whichever went there.
     */
    public NoticeSettings completedBy(NoticeSettings kept) {
        return new NoticeSettings(
                language,
                repeatAlarms,
                repeatWarnings,
                destinations.stream().map(d -> completed(d, kept)).toList(),
                agent.map(
                        a ->
                                kept.agent()
                                        .map(k -> a.access().completedBy(k.access()))
                                        .map(access -> new AgentSettings(a.port(), access))
                                        .orElse(a)));
    }

    private static NoticeDestination completed(NoticeDestination written, NoticeSettings kept) {
        NoticeDestination one =
                kept.destinations().stream()
                        .filter(k -> k.publicAddress().equals(written.address()))
                        .findFirst()
                        .map(k -> written.at(k.address()))
                        .orElse(written);
        Optional<NoticeDestination> same = kept.destination(one.name());
        if (same.isPresent()) {
            return one.completedBy(same.get());
        }
        NoticeDestination whole = one;
        for (NoticeDestination other : kept.destinations()) {
            whole = whole.completedBy(other);
        }
        return whole;
    }
}
