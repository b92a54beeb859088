package io.understudy.backup.source;

import io.understudy.cluster.document.SavedFile;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.os.files.DurableFile;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Finds how this host reaches a cold database. */
public final class ColdAccess {
    private ColdAccess() {}

    /**
     * @param data the node's data directory
     */
    public static Access of(ColdDatabase database, Path data) throws EngineException {
        return new Access(
                database.name(),
                database.engine().hasDirectory() ? directory(database, data) : database.host(),
                database.port(),
                database.user(),
                password(database),
                scratch(data));
    }

    /** One inside the data directory is the node's own, and made when it is needed. */
    private static String directory(ColdDatabase database, Path data) throws EngineException {
        Path named = Path.of(database.host());
        return named.isAbsolute() ? named.toString() : made(data.resolve(named)).toString();
    }

    private static Path made(Path directory) throws EngineException {
        try {
            DurableFile.makeDirectories(directory);
            return directory;
        } catch (IOException e) {
            throw new EngineException(
                    Phrase.of("heard.copy-no-directory", directory),
                    Phrase.of("heard.do-data-directory"),
                    e);
        }
    }

    private static String password(ColdDatabase database) throws EngineException {
        if (database.passwordFile().isEmpty()) {
            return "";
        }
        Path file = Path.of(database.passwordFile().get());
        try {
            return SavedFile.password(file);
        } catch (IOException e) {
            throw new EngineException(
                    Phrase.of("heard.copy-password-file", file, database.name()),
                    Phrase.of("heard.do-password-line"),
                    e);
        }
    }

    private static Path scratch(Path data) throws EngineException {
        Path directory = made(data.resolve("copies").resolve("scratch"));
        try {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            return directory;
        } catch (IOException e) {
            throw new EngineException(
                    Phrase.of("heard.copy-open-directory", directory),
                    Phrase.of("heard.do-data-directory"),
                    e);
        }
    }
}
