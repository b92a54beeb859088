package io.understudy.backup.cluster;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.Store;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.view.ClusterBackupView.StoreKind;
import io.understudy.node.access.NodeAccess;
import io.understudy.text.Phrase;
import java.util.List;

/** The databases and directories of the configuration in force. */
record Stores(NodeAccess node) {
    List<InstanceConfiguration> instances() {
        return node.groups().stream().flatMap(group -> group.instances().stream()).toList();
    }

    /** Returns the instances that have a place on this node. */
    List<InstanceConfiguration> here() {
        return instances().stream()
                .filter(instance -> instance.concerns(node.node().name()))
                .toList();
    }

    List<Store> all() {
        return instances().stream().flatMap(instance -> Store.of(instance).stream()).toList();
    }

    /** Returns what the content check compares: a mirror as a whole. */
    static List<Store> compared(InstanceConfiguration instance) {
        return instance.replicatedStores().stream()
                .map(name -> new Store(instance.name().value(), name))
                .toList();
    }

    InstanceConfiguration instanceOf(Store store) throws BackupException {
        return instances().stream()
                .filter(
                        instance ->
                                Store.of(instance).contains(store)
                                        || compared(instance).contains(store))
                .findFirst()
                .orElseThrow(() -> notServed(store));
    }

    static BackupException notServed(Store store) {
        return new BackupException(
                Phrase.of("heard.backup-not-served", store), Phrase.of("backup.see-status"));
    }

    static StoreKind kind(Store store, InstanceConfiguration instance) {
        return store.asReplicated(instance)
                .map(
                        database ->
                                database.adoption().isPresent()
                                        ? StoreKind.ADOPTED
                                        : StoreKind.BUNDLED)
                .orElse(
                        store.asDirectory(instance).isPresent()
                                ? StoreKind.DIRECTORY
                                : StoreKind.COLD);
    }
}
