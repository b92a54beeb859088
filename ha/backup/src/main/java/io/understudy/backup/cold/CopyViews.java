package io.understudy.backup.cold;

import io.understudy.backup.cold.LiveRecord.Live;
import io.understudy.backup.set.Manifest;
import io.understudy.backup.set.SetFolder;
import io.understudy.cluster.peer.PeerEndpoint;
import io.understudy.cluster.peer.PeerRequest;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.CopyPlan;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.copy.CopyAge;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopySetView;
import io.understudy.node.access.NodeAccess;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The copies that there are, for people: this node's own, and the other's by its word. */
final class CopyViews {

    private static final PeerEndpoint<Question, Answer> STATE =
            PeerEndpoint.call("/copies/state", Question.class, Answer.class);
    private static final Duration LIMIT = Duration.ofMillis(900);
    private static final System.Logger LOG = System.getLogger(CopyViews.class.getName());

    /** On the wire. */
    record Question(InstanceName instance) {}

    /** On the wire: a copy for each database, in the order of the group file. */
    record Answer(Map<String, CopiesView.Copy> copies) {}

    private final NodeAccess node;
    private final Places places;
    private final RestoreWork restore;
    private final LiveRecord record;

    CopyViews(NodeAccess node, Places places, RestoreWork restore, LiveRecord record) {
        this.node = node;
        this.places = places;
        this.restore = restore;
        this.record = record;
        node.server().handle(STATE, this::answer);
    }

    private Answer answer(PeerRequest<Question> request) throws Exception {
        InstanceName instance = request.body().instance();
        return new Answer(places.instance(instance).map(this::here).orElse(Map.of()));
    }

    /** Returns the moment of the data that a live database was restored from, if it was. */
    Optional<Instant> restored(InstanceName instance, String database) {
        try {
            return record.of(instance, database).moment();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "the restore state cannot be read", e);
            return Optional.empty();
        }
    }

    /** Returns the moment of the newest set that is kept here. */
    Optional<Instant> newestHere(InstanceName instance) {
        return sets(instance).stream().findFirst().map(set -> Instant.parse(set.taken()));
    }

    /** Returns the sets that are kept here, newest first. */
    List<CopySetView> sets(InstanceName instance) {
        List<CopySetView> all = new ArrayList<>();
        places.instance(instance)
                .ifPresent(i -> Cold.all(i).forEach(cold -> all.addAll(sets(cold))));
        all.sort(Comparator.comparing(CopySetView::id).reversed());
        return all;
    }

    List<CopySetView> sets(Cold cold) {
        List<CopySetView> all = new ArrayList<>();
        try {
            String live = record.of(cold.instance(), cold.name()).set();
            for (SetFolder folder :
                    List.of(places.backups(cold.plan()), places.restores(cold.plan()))) {
                for (Manifest set : folder.sets(cold.instance(), cold.name())) {
                    all.add(view(cold, folder, set, set.id().text().equals(live)));
                }
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "sets of " + cold + " cannot be listed", e);
        }
        all.sort(Comparator.comparing(CopySetView::id).reversed());
        return all;
    }

    private CopySetView view(Cold cold, SetFolder folder, Manifest set, boolean live)
            throws IOException {
        return new CopySetView(
                set.id().text(),
                cold.instance().value(),
                cold.name(),
                node.node().name().value(),
                set.origin().engine() + " " + set.origin().engineVersion(),
                set.origin().taken().toString(),
                set.origin().from().value(),
                set.origin().epoch(),
                set.rawBytes(),
                set.storedBytes(),
                set.keyId() != null,
                set.rows(),
                live,
                folder.drill(cold.instance(), cold.name(), set.id()).orElse(null));
    }

    private Map<String, CopiesView.Copy> here(InstanceConfiguration instance) {
        Map<String, CopiesView.Copy> copies = new LinkedHashMap<>();
        for (Cold cold : Cold.all(instance)) {
            try {
                copies.put(cold.name(), here(cold));
            } catch (IOException e) {
                LOG.log(System.Logger.Level.WARNING, "the state of " + cold + " is unknown", e);
            }
        }
        return copies;
    }

    CopiesView.Copy here(Cold cold) throws IOException {
        List<CopySetView> sets = sets(cold);
        Optional<CopySetView> newest =
                sets.stream().filter(s -> s.drill() == null || s.drill().passed()).findFirst();
        Live live = record.of(cold.instance(), cold.name());
        boolean serves = node.serves(cold.instance());
        boolean own = cold.database().engine().replaces() && restore.ownChanges(cold);
        String waiting =
                sets.stream()
                        .filter(s -> !s.from().equals(node.node().name().value()))
                        .map(CopySetView::id)
                        .filter(id -> live.set() == null || id.compareTo(live.set()) > 0)
                        .findFirst()
                        .orElse(null);
        return new CopiesView.Copy(
                node.node().name().value(),
                newest.map(CopySetView::id).orElse(null),
                newest.map(CopySetView::taken).orElse(null),
                sets.size(),
                live.set(),
                live.taken(),
                own,
                own && !serves ? waiting : null,
                live.before() != null,
                sets.stream()
                        .map(CopySetView::drill)
                        .filter(d -> d != null)
                        .max(Comparator.comparing(CopySetView.Drill::time))
                        .orElse(null));
    }

    /**
     * Returns the databases with the copies of all nodes that answered.
     *
     * @param there the answer of the other node, as {@link #there} gives it
     */
    List<CopiesView.Database> databases(
            InstanceConfiguration instance, Instant now, Optional<Answer> there) {
        Map<String, CopiesView.Copy> here = here(instance);
        List<CopiesView.Database> all = new ArrayList<>();
        for (Cold cold : Cold.all(instance)) {
            ColdDatabase database = cold.database();
            List<CopiesView.Copy> copies = new ArrayList<>();
            Optional.ofNullable(here.get(database.name())).ifPresent(copies::add);
            there.map(a -> a.copies().get(database.name())).ifPresent(copies::add);
            CopyAge age = age(cold, copies, now);
            all.add(
                    new CopiesView.Database(
                            database.name(),
                            database.engine().name(),
                            database.engine().replaces(),
                            database.unpackedTo(instance.name()).orElse(null),
                            database.backup(),
                            database.transfer(),
                            database.restore(),
                            age.level().name(),
                            age.age().map(Duration::toSeconds).orElse(null),
                            copies));
        }
        return all;
    }

    /** The loss window: as old as what the standby has restored, or could. */
    private CopyAge age(Cold cold, List<CopiesView.Copy> copies, Instant now) {
        NodeName active = node.active(cold.instance()).orElse(node.node().name());
        Optional<NodeName> standby = cold.standbyOf(active);
        Optional<Instant> newest =
                copies.stream()
                        .filter(c -> c.node().equals(standby.orElse(active).value()))
                        .map(
                                c ->
                                        standby.isPresent() && cold.restoredByItself()
                                                ? c.restoredTime()
                                                : c.newestTime())
                        .filter(time -> time != null)
                        .map(Instant::parse)
                        .findFirst();
        boolean copied = cold.plan().mode() != CopyPlan.Mode.OFF && cold.database().backup();
        return CopyAge.of(copied, newest, cold.plan().lateAfter(), now);
    }

    /** Asks the other node; empty: it did not answer, or there is none. */
    Optional<Answer> there(InstanceConfiguration instance) {
        if (instance.alone()) {
            return Optional.empty();
        }
        NodeName other = instance.peerOf(node.node().name());
        Question question = new Question(instance.name());
        return node.client().tryAsk(other, STATE, question, LIMIT);
    }
}
