package io.understudy.cluster.join;

import io.understudy.os.files.DurableFile;
import io.understudy.os.files.RelativePath;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import io.understudy.text.SingleLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.Arrays;
import java.util.Base64;
import java.util.Set;

/**
 * A small file of one host, such as a key or the settings of a service.
 *
 * @param path absolute, or relative to the data directory
 * @param permissions such as {@code rw-------}
 * @param base64 the content
 * @param owner with its group, as {@code USER:GROUP}; null for whoever restores it
 */
public record HostFile(String path, String permissions, String base64, String owner) {

    /** Creates one from its content. */
    public static HostFile of(String path, String permissions, byte[] content) {
        return new HostFile(path, permissions, Base64.getEncoder().encodeToString(content), null);
    }

    /** Returns the same with this owner. */
    public HostFile ownedBy(String userAndGroup) {
        return new HostFile(path, permissions, base64, userAndGroup);
    }

    public byte[] content() {
        return Base64.getDecoder().decode(base64);
    }

    /** Writes it durably. A different file in its place is kept as NAME.before-restore. */
    public void install(Path data) throws IOException {
        validate();
        Path file = data.resolve(path).toAbsolutePath();
        byte[] content = content();
        if (Files.exists(file)) {
            if (Files.size(file) == content.length
                    && Arrays.equals(Files.readAllBytes(file), content)) {
                return;
            }
            Files.move(
                    file,
                    file.resolveSibling(file.getFileName() + ".before-restore"),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        makeDirectories(file.getParent());
        DurableFile.replace(file, content);
        if (owner != null) {
            handOver(file);
        }
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }

    /** Whatever the umask is, the file's owner must be able to reach it. */
    private void makeDirectories(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            makeDirectories(directory.getParent());
            DurableFile.makeDirectories(directory);
            if (owner != null) {
                Set<PosixFilePermission> open = Files.getPosixFilePermissions(directory);
                open.addAll(PosixFilePermissions.fromString("-----x--x"));
                Files.setPosixFilePermissions(directory, open);
            }
        }
    }

    private void handOver(Path file) {
        UserPrincipalLookupService names = file.getFileSystem().getUserPrincipalLookupService();
        PosixFileAttributeView view =
                Files.getFileAttributeView(file, PosixFileAttributeView.class);
        String[] parts = owner.split(":", 2);
        try {
            view.setOwner(names.lookupPrincipalByName(parts[0]));
            view.setGroup(names.lookupPrincipalByGroupName(parts[1]));
        } catch (IOException e) {
            System.getLogger(HostFile.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "{0} belonged to {1}, which cannot be set here; make it readable for its service",
                            file,
                            owner);
        }
    }

    @Override
    public String toString() {
        return path;
    }

    /** Refuses a path that leads out of its directory, and attributes that no host has. */
    public void validate() throws PhrasedIOException {
        Phrase next = Phrase.of("backup.use-another");
        if (!RelativePath.isSafe(path.startsWith("/") ? path.substring(1) : path)) {
            throw new PhrasedIOException(
                    new Failure(Phrase.of("backup.unsafe-path", SingleLine.of(path)), next), null);
        }
        if (!permissions.matches("([r-][w-][x-]){3}") || (owner != null && !owner.contains(":"))) {
            throw new PhrasedIOException(
                    new Failure(Phrase.of("heard.backup-damaged"), next), null);
        }
    }
}
