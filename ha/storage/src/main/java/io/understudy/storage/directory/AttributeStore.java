package io.understudy.storage.directory;

import io.understudy.host.file.AccountDatabase;
import io.understudy.host.file.Xattrs;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads and writes the ACLs and extended attributes of a tree, for one round. */
final class AttributeStore {

    /** Leaves out what only one file system or host understands: EVM's seal, XFS's own ACLs. */
    private static final Pattern COPIED =
            Pattern.compile(
                    "(?s)(?!security\\.evm$|trusted\\.SGI_)(user|trusted|security|system)\\..*");

    /** With SELinux every file has a label, which can be replaced but not removed. */
    private static final String LABEL = "security.selinux";

    /** Precedes the ID of an account that has no name. */
    private static final String NAMELESS = "#";

    /** An entry that lacks an attribute on the standby. */
    record Failure(String path, Phrase reason) {}

    private final String root;
    private final Map<List<Object>, String> names = new HashMap<>();
    private final Map<List<Object>, Optional<Integer>> ids = new HashMap<>();
    private Optional<Failure> firstFailure = Optional.empty();

    /**
     * @param root a byte string
     */
    AttributeStore(String root) {
        this.root = root;
    }

    ExtendedAttributes read(String path) throws IOException {
        Map<String, String> values = new HashMap<>();
        long bytes = 0;
        for (String name : list(path)) {
            Optional<String> stored = Xattrs.get(absolute(path), name);
            if (stored.isPresent()) {
                String value =
                        isAcl(name)
                                ? Acl.fromKernel(stored.get(), this::name).toText()
                                : stored.get();
                values.put(name, value);
                bytes += name.length() + value.length();
            }
            if (bytes > ExtendedAttributes.MOST_BYTES) {
                throw new PhrasedIOException("heard.files-attributes-too-large", display(path));
            }
        }
        return ExtendedAttributes.of(values);
    }

    /** Returns whether {@link #write} has anything to do. */
    boolean mustWrite(String path, FileEntry entry) throws IOException {
        ExtendedAttributes wanted = entry.attributes().extended();
        return !(wanted.values().isEmpty() && list(path).isEmpty());
    }

    /**
     * Gives the file at {@code path} the attributes of {@code entry} and no others, such as an ACL
     * that it has inherited.
     *
     * @return the mode to set, which is reduced if an ACL could not be stored
     */
    int write(String path, FileEntry entry) throws IOException {
        ExtendedAttributes wanted = entry.attributes().extended();
        int mode = entry.attributes().mode();
        for (String name : list(path)) {
            if (!wanted.values().containsKey(name)) {
                mode = remove(path, entry, name, mode);
            }
        }
        // "user." comes first, since an ACL may take away the write permission that it needs.
        for (String name :
                wanted.values().keySet().stream().sorted(Comparator.reverseOrder()).toList()) {
            try {
                mode &= set(path, entry, name);
            } catch (NoSuchFileException gone) {
                throw gone;
            } catch (FileSystemException e) {
                failed(entry, name, e);
                mode = remove(path, entry, name, wanted.modeWithout(name, mode));
            }
        }
        return mode;
    }

    Optional<Failure> firstFailure() {
        return firstFailure;
    }

    /** Returns the mode that goes with what was stored. */
    private int set(String path, FileEntry entry, String name) throws FileSystemException {
        String value = entry.attributes().extended().values().get(name);
        int mode = entry.attributes().mode();
        if (!isAcl(name)) {
            Xattrs.set(absolute(path), name, value);
            return mode;
        }
        Acl wanted = Acl.fromText(value);
        List<Acl.Entry> unknown =
                wanted.entries().stream()
                        .filter(one -> one.isNamed() && id(one).isEmpty())
                        .toList();
        Acl acl = wanted.without(unknown::contains);
        Xattrs.set(absolute(path), name, acl.toKernel(one -> id(one).orElseThrow()));
        if (!unknown.isEmpty()) {
            String account = FileNames.display(unknown.get(0).name());
            failed(entry, Phrase.of("heard.files-acl-account", display(entry.path()), account));
        }
        return name.equals(Acl.ACCESS) ? acl.modeWithAcl(mode) : mode;
    }

    /** Returns the mode to set: an attribute that stays might grant access. */
    private int remove(String path, FileEntry entry, String name, int mode) throws IOException {
        try {
            if (!name.equals(LABEL) && list(path).contains(name)) {
                Xattrs.remove(absolute(path), name);
            }
            return mode;
        } catch (NoSuchFileException gone) {
            throw gone;
        } catch (FileSystemException e) {
            failed(entry, name, e);
            return Acl.ownerOnly(mode);
        }
    }

    private void failed(FileEntry entry, String name, FileSystemException e) {
        failed(
                entry,
                Phrase.of(
                        "heard.files-attribute",
                        display(entry.path()),
                        FileNames.display(name),
                        e.getReason()));
    }

    private void failed(FileEntry entry, Phrase reason) {
        if (firstFailure.isEmpty()) {
            firstFailure = Optional.of(new Failure(entry.path(), reason));
        }
    }

    private List<String> list(String path) throws FileSystemException {
        return Xattrs.list(absolute(path)).stream().filter(COPIED.asMatchPredicate()).toList();
    }

    private String name(int tag, int id) {
        return names.computeIfAbsent(
                List.of(tag, id),
                key -> accounts(tag).name(id).orElse(NAMELESS + Integer.toUnsignedString(id)));
    }

    private Optional<Integer> id(Acl.Entry entry) {
        return ids.computeIfAbsent(
                List.of(entry.tag(), entry.name()),
                key -> lookUp(accounts(entry.tag()), entry.name()));
    }

    /** An ID without a name is kept, unless it is somebody's here. */
    private static Optional<Integer> lookUp(AccountDatabase accounts, String name) {
        return name.matches(NAMELESS + "[0-9]+")
                ? Optional.of(Integer.parseUnsignedInt(name.substring(NAMELESS.length())))
                        .filter(id -> accounts.name(id).isEmpty())
                : accounts.id(name);
    }

    private static AccountDatabase accounts(int tag) {
        return tag == Acl.USER ? AccountDatabase.USERS : AccountDatabase.GROUPS;
    }

    private static boolean isAcl(String name) {
        return name.equals(Acl.ACCESS) || name.equals(Acl.DEFAULT);
    }

    private String absolute(String path) {
        return path.isEmpty() ? root : root + "/" + path;
    }

    private String display(String path) {
        return FileNames.display(absolute(path));
    }
}
