package io.understudy.backup.archive;

import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.core.instance.InstanceName;
import io.understudy.storage.snapshot.DatabaseFileName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A database or a replicated directory of an instance.
 *
 * @param name of a directory: {@code files:} and its path
 */
public record Store(String instance, String name) {
    /** Returns all stores of an instance: replicated databases, directories, cold databases. */
    public static List<Store> of(InstanceConfiguration instance) {
        return Stream.of(
                        instance.databases().stream().map(DatabaseConfiguration::name),
                        instance.directories().stream()
                                .map(one -> DirectoryConfiguration.STORE_PREFIX + one.path()),
                        cold(instance).map(ColdDatabase::name))
                .flatMap(names -> names)
                .map(name -> new Store(instance.name().value(), name))
                .toList();
    }

    private static Stream<ColdDatabase> cold(InstanceConfiguration instance) {
        return instance.copies().stream()
                .flatMap(plan -> plan.databases().stream())
                .filter(database -> database.engine().replaces());
    }

    public InstanceName instanceName() {
        return InstanceName.of(instance);
    }

    public Optional<DatabaseConfiguration> asReplicated(InstanceConfiguration in) {
        return in.databases().stream().filter(database -> database.name().equals(name)).findFirst();
    }

    public Optional<DirectoryConfiguration> asDirectory(InstanceConfiguration in) {
        return in.directories().stream()
                .filter(
                        directory ->
                                name.equals(DirectoryConfiguration.STORE_PREFIX + directory.path()))
                .findFirst();
    }

    public Optional<ColdDatabase> asCold(InstanceConfiguration in) {
        return cold(in).filter(database -> database.name().equals(name)).findFirst();
    }

    /**
     * Returns whether a user means this store: by its name or path, with or without the instance.
     */
    public boolean isNamed(String typed) {
        String plain = typed.replaceFirst("(?<=.)/+$", "");
        return plain.equals(toString())
                || plain.equals(name)
                || name.equals(DirectoryConfiguration.STORE_PREFIX + plain);
    }

    /**
     * Returns the name of its entry; for a replicated database also its path in a data directory.
     */
    public String entry() {
        return "databases/" + instance + "/" + DatabaseFileName.of(name);
    }

    @Override
    public String toString() {
        return instance + "/" + name;
    }
}
