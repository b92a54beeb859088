package io.understudy.storage.data;

import io.understudy.os.files.DurableFile;
import io.understudy.os.process.Account;
import io.understudy.text.PhrasedIOException;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The directory of one database on this node and what may lie in it: the copy ({@code data}), one
 * in the making ({@code data.incoming}), former ones set aside ({@code data.aside-TIME}). A copy
 * becomes {@code data} by rename when it is whole, so a half-made one is never taken for it.
 *
 * <p>An adopted server's data stays where it is, and the other copies lie beside it. Such a
 * directory counts as a copy only while it has the marker {@value #ADOPTED}.
 *
 * @param root the database's directory within the node's data
 * @param data the engine's data directory
 */
public record CopyDirectory(Path root, Path data, Optional<Account> account) {

    /** The marker of an adopted data directory; it holds the ID of the adoption. */
    public static final String ADOPTED = "understudy.adopted";

    /** The link in {@link #root} to an adopted data directory. */
    private static final String LINK = "data.path";

    /** Marks a set-aside copy with {@link Retention#LATEST}. */
    private static final String EXPENDABLE = "understudy.expendable";

    /** Follows the data directory's name in a set-aside copy. */
    static final String ASIDE = ".aside-";

    /** The prefix of a copy that is to be deleted. */
    static final String DROPPED = "dropped-";

    static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'");

    /** Creates one whose data is within the node's own. */
    public CopyDirectory(Path root, Optional<Account> account) {
        this(root, root.resolve("data"), account);
    }

    /** Returns the one of a bundled database, with the account that runs its server. */
    public static CopyDirectory bundled(Path root) throws IOException {
        return new CopyDirectory(root, Account.unprivileged(root.resolve("data")));
    }

    /** Returns the one in {@code root}, for listing and marking copies. */
    static CopyDirectory in(Path root) throws IOException {
        Path link = root.resolve(LINK);
        return DurableFile.hasContent(link)
                ? new CopyDirectory(root, Path.of(Files.readString(link)), Optional.empty())
                : new CopyDirectory(root, Optional.empty());
    }

    /** Returns whether the data directory is the site's. */
    public boolean isAdopted() {
        return !data.equals(root.resolve("data"));
    }

    /** Returns the copies that were set aside. */
    public List<Path> setAsideCopies() throws IOException {
        String prefix = data.getFileName() + ASIDE;
        return SetAsideCopies.directories(data.getParent()).stream()
                .filter(copy -> copy.getFileName().toString().startsWith(prefix))
                .sorted()
                .toList();
    }

    public Path incoming() {
        return data.resolveSibling(data.getFileName() + ".incoming");
    }

    /** Is there while the very first copy is this node's to make. */
    private Path creating() {
        return root.resolve("creating");
    }

    public Path settings() {
        return root.resolve("settings");
    }

    /** Returns a new place for a standby's own configuration files, which pairing replaces. */
    public Path configurationBackup() {
        return root.resolve("configuration" + ASIDE + stamp());
    }

    public Path passwordFile() {
        return root.resolve("password");
    }

    public boolean exists() {
        return isAdopted() ? Files.exists(data.resolve(ADOPTED)) : Files.isDirectory(data);
    }

    /**
     * Is there in a copy that was made from the primary and has not followed it yet: it holds
     * nothing that the primary lacks.
     */
    private static Path untried(Path copy) {
        return copy.resolve("understudy.untried");
    }

    /** Notes in a copy that is being made that it has not followed yet. */
    public void markUntried(Path copy) throws IOException {
        Files.createFile(untried(copy));
    }

    /** Returns whether the copy has not followed since it was made from the primary. */
    public boolean isUntried() {
        return Files.exists(untried(data()));
    }

    /** The copy has followed, or is about to take writes: from now on it is worth keeping. */
    public void tried() throws IOException {
        if (Files.deleteIfExists(untried(data()))) {
            DurableFile.syncDirectory(data());
        }
    }

    /** Returns whether anything says that there has been a copy here. */
    public boolean hasTraces() throws IOException {
        if (isAdopted() || !Files.isDirectory(root)) {
            return exists();
        }
        return DurableFile.list(root).stream()
                .map(path -> path.getFileName().toString())
                .anyMatch(name -> name.startsWith("data") && !name.equals("data.incoming"));
    }

    /** Notes on disk that the first copy is being made, until {@link #install}. */
    public void beginCreation() throws IOException {
        Files.write(creating(), new byte[0]);
        DurableFile.syncDirectory(root);
    }

    /** Notes on disk that the first copy is complete. */
    public void endCreation() throws IOException {
        Files.deleteIfExists(creating());
        DurableFile.syncDirectory(root);
    }

    /** Returns whether this node began to make the first copy and was cut: it may begin again. */
    public boolean creationWasCut() {
        return Files.exists(creating());
    }

    /** Makes the directory and lets the databases' account reach it. */
    public void prepare() throws IOException {
        Files.createDirectories(settings());
        if (isAdopted() && !DurableFile.hasContent(root.resolve(LINK))) {
            DurableFile.replace(
                    root.resolve(LINK), data.toString().getBytes(StandardCharsets.UTF_8));
        }
        if (account.isEmpty()) {
            Files.setPosixFilePermissions(settings(), PosixFilePermissions.fromString("rwx------"));
            return;
        }
        for (Path path = root.toRealPath(); path != null; path = path.getParent()) {
            letThrough(path);
        }
        // Settings may hold secrets, as in an archive_command.
        account.get().share(settings());
    }

    /** Writes the application's password to where this node's services find it. */
    public void writePassword(String password) throws IOException {
        Path file = passwordFile();
        // The accounts of an adopted server are the site's.
        if (isAdopted() || (Files.exists(file) && Files.readString(file).trim().equals(password))) {
            return;
        }
        Files.deleteIfExists(file);
        Files.createFile(file, permissions("rw-------"));
        Files.writeString(file, password + "\n");
    }

    /** Returns the free space that a new copy needs, with the log that arrives meanwhile. */
    public static long spaceFor(long bytes) {
        return bytes + bytes / 10 + 64L * 1024 * 1024;
    }

    /** Makes an empty {@code data.incoming} that belongs to the databases' account. */
    public Path freshIncoming() throws IOException {
        DurableFile.removeTree(incoming());
        Files.createDirectories(incoming(), permissions("rwx------"));
        own(incoming());
        return incoming();
    }

    /**
     * Makes {@code data.incoming} the copy. The present copy, if there is one, is renamed first.
     *
     * @param wanted what becomes of the present copy, if it ever followed
     * @return the name of what was set aside
     */
    public Optional<String> install(Retention wanted) throws IOException {
        Retention retention = isUntried() ? Retention.NONE : wanted;
        // Without its marker, an adopted directory holds the site's own data.
        if (!exists() || SplitCopies.isMarked(this)) {
            retention = Retention.PERMANENT;
        }
        boolean keep = retention != Retention.NONE;
        Optional<String> aside = Optional.empty();
        if (Files.isDirectory(data)) {
            if (isAdopted()) {
                Files.setPosixFilePermissions(incoming(), Files.getPosixFilePermissions(data));
            }
            Path former = keep ? asideName() : data.resolveSibling(droppedPrefix() + stamp());
            moveData(former);
            if (retention == Retention.LATEST) {
                own(Files.createFile(former.resolve(EXPENDABLE)));
            }
            aside = keep ? Optional.of(former.toString()) : Optional.empty();
        }
        Files.move(incoming(), data);
        DurableFile.syncDirectory(data.getParent());
        endCreation();
        return aside;
    }

    /** Sets the stopped copy aside and leaves none in its place. */
    public void setAside() throws IOException {
        moveData(asideName());
        DurableFile.syncDirectory(data.getParent());
    }

    /** Gives the stopped copy a new name, under which {@link #prune} deletes it. */
    public Path drop() throws IOException {
        Path dropped = data.resolveSibling(droppedPrefix() + stamp());
        DurableFile.rename(data, dropped);
        return dropped;
    }

    /** An operator may have put an expendable copy back into use. */
    private void moveData(Path target) throws IOException {
        if (Files.deleteIfExists(data.resolve(EXPENDABLE))) {
            DurableFile.syncDirectory(data);
        }
        Files.move(data, target);
    }

    /** Deletes the expendable set-aside copies but the {@code spared} newest and those in use. */
    public void dropExpendable(int spared) throws IOException {
        List<Path> copies =
                setAsideCopies().stream()
                        .filter(copy -> Files.exists(copy.resolve(EXPENDABLE)))
                        .toList();
        for (Path copy : copies.subList(0, Math.max(0, copies.size() - spared))) {
            if (!SetAsideCopies.inUse(copy)) {
                SetAsideCopies.drop(copy);
            }
        }
    }

    private Path asideName() {
        return data.resolveSibling(data.getFileName() + ASIDE + stamp());
    }

    /** Returns the present time, for the name of something that is kept. */
    public static String stamp() {
        return STAMP.format(ZonedDateTime.now(ZoneOffset.UTC));
    }

    /** An adopted directory shares its parent with other programs' data. */
    private String droppedPrefix() {
        return isAdopted() ? DROPPED + data.getFileName() + "." : DROPPED;
    }

    /** Removes what {@link #install} dropped. */
    public void prune() throws IOException {
        for (Path path : SetAsideCopies.directories(data.getParent())) {
            if (path.getFileName().toString().startsWith(droppedPrefix())) {
                DurableFile.removeTree(path);
            }
        }
    }

    /** Writes a file of settings as a whole; one that says so already is left alone. */
    public void replace(Path file, byte[] content, String permissions) throws IOException {
        if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content)) {
            return;
        }
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(fresh);
        Files.createFile(fresh, permissions("rw-------"));
        Files.write(fresh, content);
        Files.setPosixFilePermissions(fresh, PosixFilePermissions.fromString(permissions));
        own(fresh);
        DurableFile.swap(fresh, file);
    }

    /** Returns what gives a file these permissions when it is made. */
    public static FileAttribute<?> permissions(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }

    public void own(Path path) throws IOException {
        if (account.isPresent()) {
            account.get().own(path);
        }
    }

    private static void letThrough(Path directory) throws IOException {
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(directory);
        if (permissions.contains(PosixFilePermission.OTHERS_EXECUTE)) {
            return;
        }
        // A home directory is closed on purpose; opening it is its owner's decision.
        if (directory.equals(Path.of(System.getProperty("user.home")))) {
            throw new PhrasedIOException(
                    "storage.cannot-traverse", directory, ShellWord.of(directory));
        }
        permissions.add(PosixFilePermission.OTHERS_EXECUTE);
        Files.setPosixFilePermissions(directory, permissions);
    }

    /** Records that the first data is yet to be created, unless there has been data before. */
    public void expectCreation() throws IOException {
        if (!hasTraces()) {
            prepare();
            beginCreation();
        }
    }
}
