package io.understudy.storage.directory;

import io.understudy.core.instance.InstanceName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * What the replicated directories of an instance need from their node.
 *
 * @param data the node's data directory
 * @param setAside is told the directory to which local changes were moved
 */
record FileContext(
        InstanceName instance,
        Path data,
        Connector connector,
        Consumer<String> setAside,
        Clock wall,
        LongSupplier nanos) {

    /** Connects to the other node of the instance. */
    interface Connector {

        /** Blocks within a limit; empty if the instance has no other node. */
        Optional<FileConnection> connect() throws IOException;
    }
}
