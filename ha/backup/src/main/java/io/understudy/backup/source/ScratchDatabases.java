package io.understudy.backup.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.core.config.database.ColdDatabase;
import io.understudy.os.files.DurableFile;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.Snapshots;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Records which databases beside a cold one this node has created, so that a site's database of
 * such a name is never dropped.
 *
 * @param data the node's data directory
 */
public record ScratchDatabases(Path data, ColdDatabase database, Snapshots engine, Access access) {
    /** Takes a name before it is used. Fails if a database has it that this node did not create. */
    public void claim(Beside which) throws EngineException, IOException {
        // The names of other engines are files in a directory that is set apart for them.
        boolean onServer =
                database.engine().isMySqlFamily()
                        || database.engine() == ColdDatabase.Engine.POSTGRESQL;
        if (!onServer || engine instanceof ShelvedEngine || Files.exists(marker(which))) {
            return;
        }
        if (engine.has(access, which)) {
            throw new EngineException(
                    Phrase.of("backup.name-taken", which.of(database.name())),
                    Phrase.of("backup.rename-or-drop"));
        }
        DurableFile.makeDirectories(marker(which).getParent());
        DurableFile.replace(marker(which), new byte[0]);
    }

    /** Drops a claimed database, and gives its name up. */
    public void drop(Beside which) throws EngineException, IOException {
        engine.drop(access, which);
        Files.deleteIfExists(marker(which));
    }

    private Path marker(Beside which) {
        String name = database.engine() + " " + access.port() + " " + which.of(database.name());
        return data.resolve("scratch-databases")
                .resolve(UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString());
    }
}
