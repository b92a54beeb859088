package io.understudy.node.history;

import io.understudy.cluster.events.EventLog;
import io.understudy.cluster.heartbeat.HeartbeatListener;
import io.understudy.core.address.Confirmation;
import io.understudy.core.address.WireReport;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.explain.PauseAdvice;
import io.understudy.core.hold.Hold;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.move.Move;
import io.understudy.core.node.NodeName;
import io.understudy.core.peer.Contact;
import io.understudy.core.peer.PathFacts;
import io.understudy.core.peer.PathState;
import io.understudy.core.peer.PeerFacts;
import io.understudy.core.recovery.Effect;
import io.understudy.core.recovery.EventCode;
import io.understudy.core.service.Endings;
import io.understudy.core.service.ServiceCondition;
import io.understudy.core.service.ServiceFacts;
import io.understudy.core.view.EventView;
import io.understudy.host.volume.SpaceLevel;
import io.understudy.host.volume.VolumeListener;
import io.understudy.node.address.ByHand;
import io.understudy.node.configuration.RecentChanges;
import io.understudy.node.face.Events;
import io.understudy.storage.replica.DatabaseEvent;
import io.understudy.storage.replica.StandbyResult;
import io.understudy.text.Messages;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** What happened, in the event log that all members share. */
public final class Happenings implements HeartbeatListener, VolumeListener, Events {

    private static final System.Logger LOG = System.getLogger(Happenings.class.getName());

    /** The events that a change of configuration may have brought about. */
    private static final Set<EventCode> FAILURES =
            EnumSet.of(EventCode.SERVICE_FAILED, EventCode.DATABASE_FAILED, EventCode.FAILED_MODE);

    private final String here;
    private final EventLog log;
    private final RecentChanges changes;
    private final Set<NodeName> heard = ConcurrentHashMap.newKeySet();
    private final Set<String> lost = ConcurrentHashMap.newKeySet();
    private final Messages words = Messages.in(Locale.ENGLISH);

    /**
     * @param changes tells whose change of configuration went before a failure
     */
    public Happenings(NodeConfiguration node, EventLog log, RecentChanges changes) {
        this.here = node.name().value();
        this.log = log;
        this.changes = changes;
    }

    public void tell(InstanceName instance, Effect.Tell tell) {
        Map<String, Object> details = new HashMap<>(tell.details());
        if (FAILURES.contains(tell.code())) {
            details.putAll(changes.before(instance, tell.code(), details));
        }
        append(instance, tell.code().name(), tell.code().severity(tell.details()).name(), details);
    }

    public void moved(Move move) {
        append(
                move.instance(),
                move.succeeded() ? Moves.MOVED : Moves.FAILED,
                move.succeeded() ? "INFO" : "WARNING",
                move.details());
    }

    /**
     * That a peer is silent or gone is news only of one that this node has heard since it began.
     */
    @Override
    public void contactChanged(PeerFacts facts) {
        boolean hears = facts.contact() == Contact.HEARD;
        if (hears) {
            heard.add(facts.name());
        } else if (!heard.contains(facts.name())) {
            return;
        }
        append(
                "PEER_" + facts.contact().name(),
                hears ? "INFO" : "WARNING",
                Map.of("node", here, "peer", facts.name().value()));
    }

    /** That a path carries is news only of one that was lost. */
    @Override
    public void pathChanged(PeerFacts facts, PathFacts path) {
        String which = facts.name() + " " + path.path();
        boolean up = path.state() == PathState.UP;
        boolean news = path.state() == PathState.LOST ? lost.add(which) : up && lost.remove(which);
        if (!news) {
            return;
        }
        append(
                path.path() + (up ? "_LINK_RETURNED" : "_LINK_LOST"),
                up ? "INFO" : "ALARM",
                Map.of(
                        "node", here,
                        "peer", facts.name().value(),
                        "address", path.address()));
    }

    public void copied(InstanceName instance, String database, StandbyResult result) {
        if (result.aside().isPresent()) {
            append(
                    instance,
                    "COPY_SET_ASIDE",
                    "WARNING",
                    Map.of("node", here, "database", database, "path", result.aside().get()));
        }
    }

    public void database(InstanceName instance, DatabaseEvent event) {
        append(
                instance,
                event.code().name(),
                event.code().severity(),
                Map.of("node", here, "why", event.why()));
    }

    public void filesMayBeMissing(InstanceConfiguration instance, Instant from, Instant to) {
        append(
                instance.name(),
                "FILES_MAY_BE_MISSING",
                "WARNING",
                Map.of(
                        "node",
                        here,
                        "peer",
                        instance.peerOf(NodeName.of(here)).value(),
                        "from",
                        from.truncatedTo(ChronoUnit.SECONDS).toString(),
                        "to",
                        to.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1).toString()));
    }

    public void filesSetAside(InstanceName instance, String directory) {
        append(instance, "FILES_SET_ASIDE", "WARNING", Map.of("node", here, "path", directory));
    }

    public void addressesPossible(InstanceName instance, Optional<Phrase> problem) {
        append(
                instance,
                problem.isPresent() ? "ADDRESSES_IMPOSSIBLE" : "ADDRESSES_POSSIBLE",
                problem.isPresent() ? "ALARM" : "INFO",
                Map.of("node", here, "why", problem.orElse(Phrase.plain(""))));
    }

    /** An address that is here is found on another member, where it was configured by hand. */
    public void addressElsewhere(InstanceName instance, Confirmation finding, ByHand where) {
        append(
                instance,
                "ADDRESS_ELSEWHERE_MEMBER",
                "ALARM",
                Map.of(
                        "node", here,
                        "address", where.address().toString(),
                        "by", finding.by().map(NodeName::value).orElse("-"),
                        "mac", finding.mac().orElse("-"),
                        "peer", where.member().value(),
                        "place", where.place()));
    }

    /** {@code what} is CONFIRMED, ELSEWHERE, UNHEARD or MENDED. */
    public void addressReached(
            InstanceName instance, String what, String address, Confirmation finding, long millis) {
        append(
                instance,
                "ADDRESS_" + what,
                List.of("CONFIRMED", "ROUTED", "MENDED").contains(what) ? "INFO" : "ALARM",
                Map.of(
                        "node", here,
                        "address", address,
                        "by", finding.by().map(NodeName::value).orElse("-"),
                        "mac", finding.mac().orElse("-"),
                        "millis", Long.toString(millis)));
    }

    /**
     * Another host claims an address that is here.
     *
     * @param where which member that is, and how it has the address; empty: none that is known
     */
    public void addressRival(
            InstanceName instance, WireReport.Rival rival, Optional<ByHand> where) {
        append(
                instance,
                where.isEmpty() ? "ADDRESS_DUPLICATE" : "ADDRESS_DUPLICATE_MEMBER",
                "ALARM",
                Map.of(
                        "node", here,
                        "address", rival.address().address().toString(),
                        "mac", rival.mac(),
                        "peer", where.map(w -> w.member().value()).orElse("-"),
                        "place", where.map(ByHand::place).orElse("-"),
                        "when", rival.before() ? "BEFORE" : "SINCE"));
    }

    public void portsNotGuarded(InstanceName instance, List<Integer> ports, Phrase why) {
        append(
                instance,
                "PORTS_NOT_GUARDED",
                "WARNING",
                Map.of("node", here, "ports", ports.toString(), "why", why));
    }

    /**
     * A service that ends and is started again is soon well, and its failure easily missed; of one
     * that does so for hours the second, fourth, eighth time and so on are told.
     */
    public void service(InstanceName instance, ServiceFacts facts) {
        int times = facts.endings().map(Endings::times).orElse(0);
        if (facts.condition() != ServiceCondition.DOWN || Integer.bitCount(times) != 1) {
            return;
        }
        append(
                instance,
                "SERVICE_ENDED",
                "WARNING",
                Map.of(
                        "node", here,
                        "service", facts.name(),
                        "times", Integer.toString(times),
                        "why", facts.endings().map(Endings::last).orElse(Phrase.plain("-"))));
    }

    /**
     * Tells of an outage as a whole.
     *
     * @param cause empty: its beginning was not seen, and was later than {@code from}
     */
    public void outage(InstanceName instance, Instant from, Instant to, Optional<String> cause) {
        append(
                instance,
                cause.isPresent() ? "OUTAGE" : "OUTAGE_UNSEEN",
                "WARNING",
                Map.of(
                        "from", from.truncatedTo(ChronoUnit.SECONDS).toString(),
                        "to", to.truncatedTo(ChronoUnit.SECONDS).toString(),
                        "seconds", Long.toString(Duration.between(from, to).toSeconds()),
                        "cause", cause.orElse("OFF")));
    }

    /** Tells that a pause has caused a failover. */
    public void paused(InstanceName instance, PauseAdvice advice) {
        append(instance, advice.code(), "WARNING", advice.details());
    }

    public void hookFailed(InstanceConfiguration instance, String hook, Phrase why) {
        append(
                instance.name(),
                "HOOK_FAILED",
                "WARNING",
                Map.of("node", here, "hook", hook, "why", why));
    }

    @Override
    public void writable(String directory, Optional<Phrase> problem) {
        append(
                problem.isPresent() ? "VOLUME_FAILED" : "VOLUME_MENDED",
                problem.isPresent() ? "ALARM" : "INFO",
                Map.of(
                        "node", here,
                        "directory", directory,
                        "why", problem.orElse(Phrase.plain(""))));
    }

    @Override
    public void space(String directory, SpaceLevel level, int usedPercent) {
        append(
                "VOLUME_" + level,
                switch (level) {
                    case NORMAL -> "INFO";
                    case WARNING, SERIOUS -> "WARNING";
                    case CRITICAL -> "ALARM";
                },
                Map.of(
                        "node", here,
                        "directory", directory,
                        "percent", Integer.toString(usedPercent)));
    }

    public void stopping(String by) {
        append("NODE_STOPPED", "INFO", Map.of("node", here, "by", by));
    }

    public void started(String version) {
        append("NODE_STARTED", "INFO", Map.of("node", here, "version", version));
    }

    public void asked(InstanceName instance, String operation, String by, String comment) {
        append(
                instance,
                "OPERATOR_REQUEST",
                "INFO",
                Map.of("by", by, "operation", operation, "comment", comment));
    }

    public void held(Hold hold) {
        append(
                hold.instance(),
                "HELD",
                "WARNING",
                Map.of(
                        "node", here,
                        "by", hold.by(),
                        "until", hold.until().toString(),
                        "why", hold.reason()));
    }

    public void released(InstanceName instance, String by) {
        append(instance, "RELEASED", "INFO", Map.of("node", here, "by", by));
    }

    public void configured(String version, String by) {
        append("CONFIGURATION_CHANGED", "INFO", Map.of("version", version, "by", by));
    }

    public void readmitted(InstanceName instance, String by) {
        append(instance, "VOTER_READMITTED", "WARNING", Map.of("node", here, "by", by));
    }

    public void removed(NodeName member, String by) {
        append("NODE_REMOVED", "WARNING", Map.of("node", member.value(), "by", by));
    }

    public void witnessChanged(NodeName witness, boolean added) {
        append(
                added ? "WITNESS_ADDED" : "WITNESS_REMOVED",
                "INFO",
                Map.of("member", witness.value()));
    }

    public void admitted(NodeName member, String by) {
        append("NODE_ADMITTED", "INFO", Map.of("node", member.value(), "by", by));
    }

    public void unpaired(String group, NodeName keeps, String by) {
        append("UNPAIRED", "INFO", Map.of("group", group, "node", keeps.value(), "by", by));
    }

    public void paired(String group, NodeName joins, String by) {
        append("PAIRED", "INFO", Map.of("group", group, "node", joins.value(), "by", by));
    }

    public void left(InstanceName instance, String path) {
        append(instance, "COPY_LEFT", "INFO", Map.of("node", here, "path", path));
    }

    /** Lets this member vote on the end of the event log again after its file was damaged. */
    public CompletionStage<Boolean> readmit() {
        return log.readmit();
    }

    /** Tells of what this node cannot do any more; {@code details} lacks its name. */
    public void alarm(String code, Map<String, ?> details) {
        append(code, "ALARM", withNode(details));
    }

    private Map<String, ?> withNode(Map<String, ?> details) {
        Map<String, Object> all = new HashMap<>(details);
        all.put("node", here);
        return all;
    }

    private void append(String code, String severity, Map<String, ?> details) {
        append(Optional.empty(), code, severity, details);
    }

    private void append(
            InstanceName instance, String code, String severity, Map<String, ?> details) {
        append(Optional.of(instance), code, severity, details);
    }

    public void append(
            Optional<InstanceName> instance, String code, String severity, Map<String, ?> details) {
        String sentence = words.event(code, instance, details);
        LOG.log(
                severity.equals("INFO") ? System.Logger.Level.INFO : System.Logger.Level.WARNING,
                sentence);
        log.append(
                instance.map(InstanceName::value).orElse(null), severity, code, details, sentence);
    }

    @Override
    public List<EventView> events(long number, int limit) {
        return log.after(number, limit);
    }

    @Override
    public long lastEvent() {
        return log.last();
    }
}
