package io.understudy.core.alarm;

import io.understudy.core.state.Gravity;
import io.understudy.core.view.AlarmView;
import io.understudy.core.view.AlarmView.AlarmState;
import io.understudy.core.view.AlarmView.OperatorNote;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.Headline;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the one list of alarms from situations and faults, and the headlines from that list. */
public final class AlarmList {

    /** The cause that hides the last known faults of a node that is not online. */
    public static final String NODE_OFFLINE = "node-offline";

    private static final Comparator<AlarmView> MOST_URGENT_FIRST =
            Comparator.<AlarmView, Boolean>comparing(alarm -> alarm.state() == AlarmState.HIDDEN)
                    .thenComparing(
                            alarm -> Severity.valueOf(alarm.severity()), Comparator.reverseOrder())
                    .thenComparing(AlarmView::state);

    private final ClusterView view;
    private final Instant now;
    private final Map<String, Condition> conditions = new LinkedHashMap<>();
    private final AlarmHistory history;

    /**
     * @param view each instance has its first situation as headline
     * @param situations all that hold, for each instance in the order of the headline table
     * @param faults what the checks of all nodes found; those of other instances are left out
     */
    public AlarmList(
            ClusterView view, List<Headline> situations, List<Fault> faults, AlarmHistory before) {
        this.view = view;
        this.now = OffsetDateTime.parse(view.time()).toInstant();
        Set<String> instances =
                view.groups().stream()
                        .flatMap(group -> group.instances().stream())
                        .map(ClusterView.Instance::name)
                        .collect(Collectors.toSet());
        situations.stream().filter(AlarmList::needsAttention).map(Condition::of).forEach(this::add);
        Stream.concat(faults.stream(), instances.isEmpty() ? offlineMembers() : Stream.empty())
                .filter(fault -> fault.instance() == null || instances.contains(fault.instance()))
                .map(Condition::of)
                .sorted(Comparator.comparing(condition -> condition.key().path()))
                .forEach(this::add);
        this.history = before.seen(conditions.keySet(), now);
    }

    /** Where there are instances, their situations report a missing member. */
    private Stream<Fault> offlineMembers() {
        return view.members().stream()
                .filter(member -> isOffline(member) && !member.removed())
                .map(
                        m ->
                                Fault.of("MEMBER_OFFLINE", Severity.WARNING, m.name(), m.address())
                                        .about(m.name()));
    }

    private void add(Condition condition) {
        conditions.merge(
                condition.key().id(),
                condition,
                BinaryOperator.maxBy(Comparator.comparing(Condition::severity)));
    }

    /** Returns the history, with these alarms recorded as open. */
    public AlarmHistory history() {
        return history;
    }

    /** Returns the view with the alarms. Its headline is never better than the worst of them. */
    public ClusterView view() {
        List<AlarmView> alarms =
                conditions.keySet().stream().map(this::alarm).sorted(MOST_URGENT_FIRST).toList();
        List<AlarmView> shown = alarms.stream().filter(a -> a.hiddenBy() == null).toList();
        Map<String, AlarmView> worst = new HashMap<>();
        shown.forEach(alarm -> worst.putIfAbsent(alarm.instance(), alarm));
        // While no node serves an instance, that is its headline, even in a move of a second.
        ClusterView headed =
                view.with(
                        (group, instance) ->
                                worst.containsKey(instance.name()) && instance.active() != null
                                        ? instance.with(
                                                headline(worst.get(instance.name())),
                                                instance.preview())
                                        : instance);
        return headed.withAlarms(
                alarms, shown.isEmpty() ? headed.headline() : headline(shown.get(0)));
    }

    private Headline headline(AlarmView alarm) {
        Duration age = Duration.between(history.incidents().get(alarm.id()).since(), now);
        return conditions.get(alarm.id()).texts().since(age.toMillis());
    }

    private AlarmView alarm(String id) {
        Condition condition = conditions.get(id);
        AlarmKey key = condition.key();
        Headline texts = condition.texts();
        Instant began = history.incidents().get(id).since();
        Optional<AlarmNote> note =
                Optional.ofNullable(history.notes().get(id))
                        .filter(one -> one.covers(condition.severity(), began, now));
        Optional<String> cause =
                view.members().stream().anyMatch(m -> m.name().equals(key.node()) && isOffline(m))
                        ? Optional.of(NODE_OFFLINE)
                        : CauseRules.causeOf(condition, conditions.values());
        return new AlarmView(
                id,
                key.code(),
                condition.severity().name(),
                cause.isPresent()
                        ? AlarmState.HIDDEN
                        : note.map(AlarmNote::state).orElse(AlarmState.ACTIVE),
                key.instance(),
                key.node(),
                key.object(),
                text(texts.sinceMillis() == null ? began : now.minusMillis(texts.sinceMillis())),
                texts.what(),
                texts.why(),
                condition.effect(),
                texts.next(),
                texts.remedy(),
                cause.orElse(null),
                note.map(AlarmList::view).orElse(null));
    }

    private static OperatorNote view(AlarmNote note) {
        return new OperatorNote(
                note.by(), note.comment(), text(note.time()), Objects.toString(note.until(), null));
    }

    private static String text(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static boolean needsAttention(Headline situation) {
        return Gravity.valueOf(situation.gravity()).compareTo(Gravity.WARN) >= 0;
    }

    private static boolean isOffline(ClusterView.Member member) {
        return !member.contact().equals("SELF") && !member.contact().equals("HEARD");
    }
}
