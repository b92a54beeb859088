package io.understudy.node.instance;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.os.files.DurableFile;
import io.understudy.storage.replica.DatabaseAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Gives the presence service of a further group access to the first group's database. */
final class DomainDatabase {

    private static final System.Logger LOG = System.getLogger(DomainDatabase.class.getName());

    private DomainDatabase() {}

    /**
     * Writes the password file, and returns the database on its home node. The state file tells the
     * service where it is writable.
     *
     * @param owner the instance that has the database
     */
    static synchronized DatabaseAccess access(Instances instances, InstanceConfiguration owner) {
        Path file = instances.data().toAbsolutePath().resolve("run/presence-database-password");
        try {
            Files.createDirectories(file.getParent());
            DurableFile.publish(
                    file, instances.passwordFor().apply("application"), DurableFile.PRIVATE);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the presence service cannot log in to its database: {0} cannot be written ({1})",
                    file,
                    e.getMessage());
        }
        DatabaseConfiguration database = owner.databases().get(0);
        return new DatabaseAccess(
                instances.address(owner.home()),
                database.port(),
                database.name(),
                Optional.of(file));
    }
}
