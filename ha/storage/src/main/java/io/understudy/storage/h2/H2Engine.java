package io.understudy.storage.h2;

import io.understudy.storage.StorageEngine;
import io.understudy.storage.snapshot.Snapshots;

/** H2 files: cold only. */
public final class H2Engine implements StorageEngine {
    @Override
    public Snapshots snapshots() {
        return new H2Snapshots();
    }
}
