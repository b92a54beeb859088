package io.understudy.backup.cold;

import io.understudy.backup.catalog.BackupLocation;
import io.understudy.backup.catalog.CatalogEntry;
import io.understudy.backup.cluster.Generation;
import io.understudy.backup.set.Manifest;
import io.understudy.backup.set.SetException;
import io.understudy.backup.set.SetFolder;
import io.understudy.backup.set.SetId;
import io.understudy.node.access.NodeAccess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The sets of an instance in one folder. A restored cluster and its origin each see only their own.
 */
record SetLocation(NodeAccess node, Outcomes outcomes, Cold cold, SetFolder folder)
        implements BackupLocation {

    @Override
    public List<CatalogEntry> list() throws IOException {
        String generation = Generation.idOf(node);
        boolean heard = outcomes.learn(cold, folder);
        List<CatalogEntry> entries = new ArrayList<>();
        for (Cold one : Cold.all(cold.of())) {
            for (Manifest set : folder.sets(one.instance(), one.name())) {
                if (set.origin().generation().equals(generation)) {
                    entries.add(
                            new CatalogEntry(
                                    set.id().text(),
                                    one.name(),
                                    node.node().name().value(),
                                    folder.path(set).toString(),
                                    set.origin().taken(),
                                    set.storedBytes(),
                                    outcomes.of(one, folder, set.id(), heard)));
                }
            }
        }
        return entries;
    }

    /** A set that is being written stays. */
    @Override
    public void delete(CatalogEntry set) throws IOException {
        try {
            folder.delete(cold.instance(), set.store(), new SetId(set.id()));
        } catch (SetException inUse) {
            if (inUse.kind() != SetException.Kind.TAKEN) {
                throw inUse;
            }
        }
    }
}
