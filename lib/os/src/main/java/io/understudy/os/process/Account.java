package io.understudy.os.process;

import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.List;
import java.util.Optional;

/**
 * A user account of this host under which a child runs instead of root.
 *
 * @param allGroups whether the child also gets the user's supplementary groups
 */
public record Account(String user, String group, boolean allGroups) {

    private static final UserPrincipalLookupService ACCOUNTS =
            FileSystems.getDefault().getUserPrincipalLookupService();
    private static final List<Account> UNPRIVILEGED =
            List.of(
                    new Account("postgres", "postgres"),
                    new Account("nobody", "nogroup"),
                    new Account("nobody", "nobody"));

    /** Creates one without supplementary groups. */
    public Account(String user, String group) {
        this(user, group, false);
    }

    /**
     * Returns the account for programs that refuse to run as root: {@code postgres} where it
     * exists, else {@code nobody}; empty if this node does not run as root, as then it can only run
     * programs as itself.
     *
     * @throws IOException if this node runs as root and the host has neither account
     */
    public static Optional<Account> unprivileged() throws IOException {
        if (!isRoot()) {
            return Optional.empty();
        }
        for (Account account : UNPRIVILEGED) {
            if (account.exists()) {
                return Optional.of(account);
            }
        }
        throw new PhrasedIOException("no-account");
    }

    /**
     * As {@link #unprivileged()}, but keeps the account that owns {@code data}, if that exists: a
     * host gets the user {@code postgres} whenever its own PostgreSQL is installed.
     */
    public static Optional<Account> unprivileged(Path data) throws IOException {
        if (isRoot() && Files.exists(data)) {
            String owner = Files.getOwner(data).getName();
            for (Account account : UNPRIVILEGED) {
                if (account.user.equals(owner) && account.exists()) {
                    return Optional.of(account);
                }
            }
        }
        return unprivileged();
    }

    /** Returns whether this node runs as root. */
    public static boolean isRoot() {
        try {
            Object uid = Files.getAttribute(Path.of("/proc/self"), "unix:uid");
            return Integer.valueOf(0).equals(uid);
        } catch (IOException | UnsupportedOperationException e) {
            return "root".equals(System.getProperty("user.name"));
        }
    }

    /**
     * Makes this account the owner of {@code path}, without following a link.
     *
     * @throws IOException if that is not allowed
     */
    public void own(Path path) throws IOException {
        PosixFileAttributeView view =
                Files.getFileAttributeView(
                        path, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        view.setOwner(ACCOUNTS.lookupPrincipalByName(user));
        view.setGroup(ACCOUNTS.lookupPrincipalByGroupName(group));
    }

    /** Lets only the owner of {@code directory} and this account's group enter and read it. */
    public void share(Path directory) throws IOException {
        Files.getFileAttributeView(directory, PosixFileAttributeView.class)
                .setGroup(ACCOUNTS.lookupPrincipalByGroupName(group));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-x---"));
    }

    private boolean exists() {
        try {
            ACCOUNTS.lookupPrincipalByName(user);
            ACCOUNTS.lookupPrincipalByGroupName(group);
            return true;
        } catch (IOException unknown) {
            return false;
        }
    }
}
