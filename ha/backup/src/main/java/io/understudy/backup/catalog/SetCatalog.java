package io.understudy.backup.catalog;

import io.understudy.backup.set.Manifest;
import io.understudy.backup.set.SetFolder;
import io.understudy.core.instance.InstanceName;
import io.understudy.node.face.RefusedException;
import java.io.IOException;
import java.util.List;

/** Finds the backup sets on this node, whether it has made or received them. */
public interface SetCatalog {
    /** A complete set. */
    record StoredSet(SetFolder folder, Manifest manifest) {}

    List<StoredSet> setsOf(InstanceName instance, String database)
            throws IOException, RefusedException;
}
