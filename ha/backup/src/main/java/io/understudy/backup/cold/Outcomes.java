package io.understudy.backup.cold;

import io.understudy.backup.set.Manifest;
import io.understudy.backup.set.SetFolder;
import io.understudy.backup.set.SetId;
import io.understudy.core.copy.Retention.Outcome;
import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopySetView;
import io.understudy.node.access.NodeAccess;
import java.io.IOException;
import java.util.Optional;

/**
 * The outcome of each set that is kept here when it was restored. Sets that were sent are restored
 * by the standby: what it says of them is kept beside them.
 */
record Outcomes(NodeAccess node, Places places, CopyViews views, LiveRecord record) {

    /**
     * Asks the other node what came of the sets of an instance that were made here, if any are
     * sent.
     *
     * @param folder with sets: what the other node says is kept beside them
     * @return whether all is known: it answered, or nobody had to be asked
     */
    boolean learn(Cold cold, SetFolder folder) throws IOException {
        boolean sent =
                Cold.all(cold.of()).stream()
                        .anyMatch(one -> one.standbyOf(node.node().name()).isPresent());
        if (!sent || folder != places.backups(cold.plan())) {
            return true;
        }
        Optional<CopyViews.Answer> said = views.there(cold.of());
        if (said.isEmpty()) {
            return false;
        }
        for (Cold one : Cold.all(cold.of())) {
            CopiesView.Copy copy = said.get().copies().get(one.name());
            if (copy != null) {
                learn(one, folder, copy);
            }
        }
        return true;
    }

    private void learn(Cold cold, SetFolder folder, CopiesView.Copy copy) throws IOException {
        if (copy.drill() != null) {
            keep(cold, folder, copy.drill());
        }
        if (copy.restoredSet() != null) {
            String now = node.wall().instant().toString();
            keep(cold, folder, new CopySetView.Drill(copy.restoredSet(), now, true, 0, null));
        }
    }

    /** The same word again changes nothing, and a set that is gone needs none. */
    private static void keep(Cold cold, SetFolder folder, CopySetView.Drill drill)
            throws IOException {
        SetId id = new SetId(drill.set());
        Optional<Manifest> set = Places.manifest(folder, cold, id);
        boolean known =
                folder.drill(cold.instance(), cold.name(), id)
                        .filter(d -> d.passed() == drill.passed())
                        .isPresent();
        if (set.isPresent() && !known) {
            folder.drilled(cold.instance(), cold.name(), id, drill);
        }
    }

    /**
     * Returns what came of a set.
     *
     * @param heard whether what the standby knows is known here
     */
    Outcome of(Cold cold, SetFolder folder, SetId id, boolean heard) throws IOException {
        if (id.text().equals(record.of(cold.instance(), cold.name()).set())) {
            return Outcome.RESTORED;
        }
        Optional<CopySetView.Drill> drill = folder.drill(cold.instance(), cold.name(), id);
        if (drill.isPresent()) {
            return drill.get().passed() ? Outcome.RESTORED : Outcome.FAILED;
        }
        return heard ? Outcome.UNTRIED : Outcome.UNKNOWN;
    }
}
