package io.understudy.presence.ejabberd;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.understudy.os.files.PrivateFiles;
import io.understudy.presence.settings.PresenceSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Map;
import java.util.Set;

/** The directories of uploaded files, which {@code understudy_upload_store.erl} works with. */
public final class UploadDirectories {

    /** The replicated directory, relative to the node's data directory. */
    public static final String REPLICATED = "presence-uploads";

    private final PresenceSettings settings;
    private final Path replicated;
    private final Path published;
    private final Path spool;

    public UploadDirectories(PresenceSettings settings) {
        this.settings = settings;
        Path data = settings.data().toAbsolutePath().normalize();
        replicated = data.resolveSibling(data.getFileName() + "-uploads");
        published = replicated.resolve("files");
        spool = data.resolve("upload-spool");
    }

    /** Creates what is missing. A standby gets the published directory by replication. */
    public void prepare(boolean active) throws IOException {
        createForEjabberd(spool);
        Set<PosixFilePermission> permissions =
                Files.getPosixFilePermissions(Files.createDirectories(replicated));
        if (permissions.add(PosixFilePermission.OTHERS_EXECUTE)) {
            Files.setPosixFilePermissions(replicated, permissions);
        }
        if (active) {
            createForEjabberd(published);
        }
    }

    private static void createForEjabberd(Path directory) throws IOException {
        if (!Files.exists(directory, NOFOLLOW_LINKS)) {
            Files.createDirectory(directory, PrivateFiles.NEW_DIRECTORY);
        }
        if (EjabberdFiles.IS_ROOT
                && !Files.getOwner(directory).getName().equals(EjabberdFiles.ACCOUNT)) {
            Files.setOwner(
                    directory,
                    directory
                            .getFileSystem()
                            .getUserPrincipalLookupService()
                            .lookupPrincipalByName(EjabberdFiles.ACCOUNT));
        }
    }

    /** Returns the directories and limits in the form that ejabberd is told. */
    public Map<String, Object> description() {
        return Map.of(
                "published", published.toString(),
                "spool", spool.toString(),
                "totalBytes", settings.features().totalUploadBytes(),
                "retentionSeconds", settings.features().uploadRetention().toSeconds());
    }
}
