package io.understudy.core.explain;

import io.understudy.core.view.ClusterView;
import io.understudy.core.view.Redundancy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Everything that the headline of an instance rests on.
 *
 * @param view the cluster as the asked node sees it
 * @param group the instance's
 * @param instance the one that it is about
 * @param advice the pair's, by its state table; without the prefix
 * @param words what each node of the pair told last, home first
 * @param ages milliseconds since the newest event of each code about the instance or the cluster
 * @param unserved milliseconds since a node served the instance last; null: one does, or never did
 * @param changes the changes of its configuration, newest first
 * @param stoppedBy who last asked to stop each service, by service name
 * @param pause the advice on the latest failover that a pause has caused
 * @param traits what else the instance's configuration says
 */
public record Observed(
        ClusterView view,
        ClusterView.Group group,
        ClusterView.Instance instance,
        String advice,
        List<NodeWord> words,
        Map<String, Long> ages,
        Long unserved,
        List<PartChange> changes,
        Map<String, String> stoppedBy,
        Optional<PauseAdvice> pause,
        InstanceTraits traits) {

    /** In place of an event's code: for how long the member lost last has not been heard. */
    static final String SILENCE = "@silence";

    /** In place of an event's code: for how long nobody has served the instance. */
    static final String UNSERVED = "@unserved";

    /** Key of {@link #ages}: how long ago the instance was last seen without any trouble. */
    public static final String LAST_WELL = "@well";

    /** With a service's name, a key of {@link #ages}: how long it has been failing. */
    public static final String FAILING = "@failing:";

    /** With a service's name: how long ago it last failed, if it has recovered since. */
    static final String RECOVERED = "@recovered:";

    /** With a member's name: how long ago its server was last seen restarting after a hang. */
    static final String HUNG = "@hung:";

    /** A service that has failed so often of late fails again. */
    private static final int UNSTEADY = 3;

    public Observed {
        words = List.copyOf(words);
        ages = Map.copyOf(ages);
        changes = List.copyOf(changes);
        stoppedBy = Map.copyOf(stoppedBy);
    }

    /** Returns how long ago the newest event of a code was; null where that is not known. */
    Long age(String code) {
        return switch (code) {
            case SILENCE -> silence();
            case UNSERVED -> unserved;
            default -> ages.get(code);
        };
    }

    /** Returns the same as if the instance did not have a service. */
    Observed without(String service) {
        return new Observed(
                view,
                group,
                instance.without(service),
                advice,
                words,
                ages,
                unserved,
                changes,
                stoppedBy,
                pause,
                traits);
    }

    boolean maintained() {
        return instance.hold() != null;
    }

    /** Whether nobody serves, and {@code obstacle} keeps a node from taking over. */
    boolean waitsFor(String obstacle) {
        return !served() && stopped("TAKE_OVER", obstacle);
    }

    /** The same where one node of the pair is missing: the sentence names it. */
    boolean waitsWithoutOne(String obstacle) {
        return waitsFor(obstacle) && unheard().isPresent();
    }

    boolean served() {
        return instance.active() != null;
    }

    boolean alone() {
        return instance.home().equals(instance.backup());
    }

    boolean away() {
        return !alone() && instance.backup().equals(instance.active());
    }

    /** The node that would have to take over: the one that does not serve. */
    String other() {
        return away() ? instance.home() : instance.backup();
    }

    /** The one node of a pair that is not heard while the other is. */
    Optional<String> unheard() {
        boolean home = heard(instance.home());
        return home == heard(instance.backup())
                ? Optional.empty()
                : Optional.of(home ? instance.backup() : instance.home());
    }

    /** The nodes that may serve the instance and are not heard. */
    List<String> unseen() {
        return Stream.of(instance.home(), instance.backup())
                .distinct()
                .filter(name -> !heard(name))
                .toList();
    }

    /** Whether the asked node hears none of the nodes that may serve the instance. */
    boolean seesNone() {
        return !heard(instance.home()) && !heard(instance.backup());
    }

    /** Whether a member is proven to serve nothing, as far as the asked node can know. */
    boolean isDead(String name) {
        return member(name).map(LostMember::new).filter(LostMember::isDead).isPresent();
    }

    /** Whether the asked node hears too few members to know what the others do. */
    boolean isMinority() {
        return voters(true).size() * 2 <= Redundancy.VOTERS && !CastingSituations.isAlone(this);
    }

    /** Whether a node of the pair says that {@code obstacle} keeps it from {@code action}. */
    boolean stopped(String action, String obstacle) {
        return words.stream().anyMatch(w -> w.isStopped(action, obstacle));
    }

    /** A node of the pair that is heard, but whose report is out of date. */
    Optional<String> stale() {
        return words.stream()
                .filter(w -> w.stops().contains(NodeWord.STALE))
                .map(NodeWord::node)
                .findFirst();
    }

    boolean otherSays(String obstacle) {
        return words.stream()
                .anyMatch(w -> w.node().equals(other()) && w.isStopped("TAKE_OVER", obstacle));
    }

    boolean phase(String... phases) {
        return words.stream()
                .anyMatch(w -> w.phase() != null && List.of(phases).contains(w.phase()));
    }

    private Stream<ClusterView.Service> critical(String node) {
        return instance.services().stream().filter(s -> s.critical() && s.node().equals(node));
    }

    /**
     * The service that fails its clients again and again, if any: wherever it has been moved to
     * meanwhile, once it has failed there too.
     */
    Optional<ClusterView.Service> unsteady() {
        return instance.services().stream()
                .filter(s -> s.critical() ? s.endings() > 0 : runsAgain(s))
                .filter(s -> !served() || s.node().equals(instance.active()))
                .filter(s -> endings(s.name()) >= UNSTEADY)
                .filter(s -> !ages.containsKey(RECOVERED + s.name()))
                .findFirst();
    }

    /** While a service of both nodes is down, its own situations have the better advice. */
    private boolean runsAgain(ClusterView.Service s) {
        return served()
                && traits.onBoth().contains(s.name())
                && "RUNNING".equals(s.condition())
                && repeats(s);
    }

    static boolean repeats(ClusterView.Service s) {
        return s.endings() >= UNSTEADY;
    }

    /** How often a service failed of late, on both nodes together. */
    int endings(String service) {
        return instance.services().stream()
                .filter(s -> s.name().equals(service))
                .mapToInt(ClusterView.Service::endings)
                .sum();
    }

    boolean databaseFailed(String node) {
        return instance.databases().stream()
                .anyMatch(d -> d.node().equals(node) && "FAILED".equals(d.role()));
    }

    boolean serviceFailed(String node) {
        return critical(node).anyMatch(s -> "FAILED".equals(s.condition()));
    }

    Optional<ClusterView.Member> member(String name) {
        return view.members().stream().filter(m -> m.name().equals(name)).findFirst();
    }

    /** The members of which one more loss stops the instance though its node goes on. */
    List<String> stoppers() {
        return LossPreview.losses(view, group, instance).stream()
                .filter(loss -> loss.outcome() == LossPreview.Outcome.STOPS)
                .map(LossPreview.Loss::lost)
                .toList();
    }

    /** Returns {@code last} where the loss of another member would stop the instance. */
    String lastBut(String key, String last) {
        return stoppers().isEmpty() ? key : last;
    }

    /** The members that should vote, and are heard or not. */
    List<String> voters(boolean heard) {
        return view.members().stream()
                .filter(ClusterView.Member::seat)
                .map(ClusterView.Member::name)
                .filter(name -> heard(name) == heard)
                .toList();
    }

    private Long silence() {
        return view.members().stream()
                .filter(m -> !heard(m.name()))
                .map(ClusterView.Member::sinceMillis)
                .filter(Objects::nonNull)
                .min(Long::compare)
                .orElse(null);
    }

    boolean heard(String name) {
        return member(name)
                .filter(m -> m.contact().equals("HEARD") || m.contact().equals("SELF"))
                .isPresent();
    }
}
