package io.understudy.backup.cold;

import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.instance.InstanceName;
import io.understudy.node.access.ColdData;
import io.understudy.node.access.NodeAccess;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.EngineException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/** Dumps the cold-standby databases of a node that lost a split. */
record SplitDumps(NodeAccess node, Places places, RestoreWork restore) implements ColdData {

    @Override
    public List<ColdDatabase> withOwnChanges(InstanceName instance) throws IOException {
        List<Cold> all =
                node.groups().stream()
                        .flatMap(group -> group.instances().stream())
                        .filter(one -> one.name().equals(instance) && one.copies().isPresent())
                        .flatMap(one -> Cold.all(one).stream())
                        .toList();
        List<ColdDatabase> changed = new ArrayList<>();
        for (Cold cold : all) {
            if (cold.database().engine().replaces() && restore.ownChanges(cold)) {
                changed.add(cold.database());
            }
        }
        return changed;
    }

    @Override
    public void dump(ColdDatabase database, OutputStream out) throws IOException {
        try (Dump dump = places.engine(database).dump(places.access(database))) {
            dump.content().transferTo(out);
            dump.finish();
        } catch (EngineException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
