package io.understudy.storage.directory;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.understudy.storage.directory.FileEntry.Attributes;
import io.understudy.storage.directory.FileEntry.Stamp;
import io.understudy.storage.directory.FileEntry.Type;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Access to a replicated directory for one round. Files are opened and renamed relative to open
 * directories, so a symbolic link inside the tree is never followed, even if it appears meanwhile.
 */
final class FileTree {

    private static final String STAT = "unix:mode,size,lastModifiedTime,ctime,ino,uid,gid";
    private static final int TYPE_BITS = 0xf000;
    private static final int MODE_BITS = 0x0fff;
    private static final int OWNER_ALL = 0x01c0;
    private static final Map<Integer, Type> TYPES =
            Map.of(0x8000, Type.FILE, 0x4000, Type.DIRECTORY, 0xa000, Type.LINK);

    private final Path root;
    private final TreeRoot place;

    private final AttributeStore extended;
    private final Map<Object, String> userNames = new HashMap<>();
    private final Map<Object, String> groupNames = new HashMap<>();
    private final Map<String, UserPrincipal> users = new HashMap<>();
    private final Map<String, GroupPrincipal> groups = new HashMap<>();

    /** A file last changed before this time cannot be changing in this round. */
    private final long settledNanos;

    FileTree(Path root, Clock wall) throws IOException {
        this.settledNanos =
                TimeUnit.MILLISECONDS.toNanos(wall.millis() - Stamp.RESOLUTION.toMillis());
        this.place = TreeRoot.of(root);
        this.root = place.directory().toRealPath();
        this.extended = new AttributeStore(FileNames.encode(this.root));
    }

    /** Returns the first entry: the root, or a single file. */
    String top() {
        return place.only();
    }

    /** Returns the path of something in the marker. */
    String own(String name) {
        return place.marker() + "/" + name;
    }

    Path resolve(String path) {
        return root.resolve(FileNames.decode(path));
    }

    /** Returns an entry without a file's checksum; empty if it is missing or a special file. */
    Optional<FileEntry> stat(String path) throws IOException {
        try {
            return read(path, resolve(path));
        } catch (NoSuchFileException gone) {
            return Optional.empty();
        }
    }

    private Optional<FileEntry> read(String path, Path file) throws IOException {
        ExtendedAttributes before = extended.read(path);
        Map<String, Object> stat = Files.readAttributes(file, STAT, NOFOLLOW_LINKS);
        int mode = (Integer) stat.get("mode");
        Type type = TYPES.get(mode & TYPE_BITS);
        if (type == null) {
            return Optional.empty();
        }
        boolean regular = type == Type.FILE;
        // If the mode's group bits are a mask, they must not be sent without their ACL.
        boolean mayBeNew = nanos(stat.get("ctime")) > settledNanos;
        ExtendedAttributes after = mayBeNew ? extended.read(path) : before;
        if (!after.equals(before)) {
            mode = Acl.ownerOnly(mode);
        }
        Attributes attributes =
                new Attributes(
                        regular ? (Long) stat.get("size") : 0,
                        regular ? nanos(stat.get("lastModifiedTime")) : 0,
                        mode & MODE_BITS,
                        name(userNames, stat.get("uid"), file, "posix:owner"),
                        name(groupNames, stat.get("gid"), file, "posix:group"),
                        after);
        Stamp stamp =
                regular
                        ? new Stamp((Long) stat.get("ino"), nanos(stat.get("ctime")))
                        : Stamp.UNKNOWN;
        String target = type == Type.LINK ? FileNames.encode(Files.readSymbolicLink(file)) : "";
        return Optional.of(new FileEntry(path, type, attributes, stamp, target, 0, false));
    }

    private static long nanos(Object time) {
        return ((FileTime) time).to(TimeUnit.NANOSECONDS);
    }

    private static String name(Map<Object, String> known, Object id, Path file, String attribute)
            throws IOException {
        String name = known.get(id);
        if (name == null) {
            name = ((UserPrincipal) Files.getAttribute(file, attribute, NOFOLLOW_LINKS)).getName();
            known.put(id, name);
        }
        return name;
    }

    /** Opens a directory of the tree; fails if any part of the path is a link. */
    SecureDirectoryStream<Path> openDirectory(String path) throws IOException {
        SecureDirectoryStream<Path> directory = open(root);
        if (!path.isEmpty()) {
            for (Path name : FileNames.decode(path)) {
                try (SecureDirectoryStream<Path> parent = directory) {
                    directory = parent.newDirectoryStream(name, NOFOLLOW_LINKS);
                }
            }
        }
        return directory;
    }

    FileChannel openFile(String path) throws IOException {
        return openFile(path, StandardOpenOption.READ);
    }

    FileChannel openToAppend(String path) throws IOException {
        FileChannel file = openFile(path, StandardOpenOption.WRITE);
        return file.position(file.size());
    }

    private FileChannel openFile(String path, StandardOpenOption access) throws IOException {
        try (SecureDirectoryStream<Path> parent = openDirectory(FileNames.parent(path))) {
            return (FileChannel)
                    parent.newByteChannel(FileNames.lastName(path), Set.of(access, NOFOLLOW_LINKS));
        }
    }

    /** Renames within the tree, replacing a file or link at the target. */
    void rename(String from, String to) throws IOException {
        try (SecureDirectoryStream<Path> source = openDirectory(FileNames.parent(from));
                SecureDirectoryStream<Path> target = openDirectory(FileNames.parent(to))) {
            source.move(FileNames.lastName(from), target, FileNames.lastName(to));
        }
    }

    /**
     * Gives the file at {@code path} the owner, mode, time and extended attributes of {@code
     * entry}.
     */
    void setAttributes(String path, FileEntry entry) throws IOException {
        Path file = resolve(path);
        Attributes wanted = entry.attributes();
        PosixFileAttributeView view =
                Files.getFileAttributeView(file, PosixFileAttributeView.class, NOFOLLOW_LINKS);
        lookUp(entry);
        boolean hasMode = entry.type() != Type.LINK;
        boolean hasExtended = extended.mustWrite(path, entry);
        if (hasExtended && hasMode) {
            // No mixture of the old and the new owner, ACL and mode may admit anybody.
            Files.setAttribute(file, "unix:mode", OWNER_ALL, NOFOLLOW_LINKS);
        }
        view.setOwner(users.get(wanted.owner()));
        view.setGroup(groups.get(wanted.group()));
        if (entry.type() == Type.FILE) {
            view.setTimes(FileTime.from(wanted.modifiedNanos(), TimeUnit.NANOSECONDS), null, null);
        }
        // After the owner, whose change clears the capabilities and the setuid bit.
        int mode = hasExtended ? extended.write(path, entry) : wanted.mode();
        if (hasMode) {
            Files.setAttribute(file, "unix:mode", mode, NOFOLLOW_LINKS);
        }
    }

    /** Returns the first entry that {@link #setAttributes} could not give all its attributes. */
    Optional<AttributeStore.Failure> firstAttributeFailure() {
        return extended.firstFailure();
    }

    /** Returns whether a file has other names, which a change in place would affect too. */
    boolean hasHardLinks(String path) throws IOException {
        return (Integer) Files.getAttribute(resolve(path), "unix:nlink", NOFOLLOW_LINKS) > 1;
    }

    private void lookUp(FileEntry entry) throws IOException {
        UserPrincipalLookupService names = root.getFileSystem().getUserPrincipalLookupService();
        String owner = entry.attributes().owner();
        String group = entry.attributes().group();
        try {
            if (!users.containsKey(owner)) {
                users.put(owner, names.lookupPrincipalByName(owner));
            }
            if (!groups.containsKey(group)) {
                groups.put(group, names.lookupPrincipalByGroupName(group));
            }
        } catch (UserPrincipalNotFoundException e) {
            throw new PhrasedIOException(
                    "heard.files-no-account", display(entry.path()), e.getName());
        }
    }

    /** Returns the absolute path for a message. */
    String display(String path) {
        return path.isEmpty() ? root.toString() : root + "/" + FileNames.display(path);
    }

    @SuppressWarnings("StreamResourceLeak") // The caller closes it.
    private static SecureDirectoryStream<Path> open(Path directory) throws IOException {
        DirectoryStream<Path> stream = Files.newDirectoryStream(directory);
        if (stream instanceof SecureDirectoryStream<Path> secure) {
            return secure;
        }
        stream.close();
        throw new PhrasedIOException("files.no-openat", directory);
    }
}
