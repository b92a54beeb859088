package io.understudy.node.protect;

import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** On the wire: a directory or file of the active node, for a standby that lacks it. */
record PathTemplate(String path, boolean directory, String owner, String group, String mode) {

    /** Returns these paths, each after the directories above it. */
    static List<PathTemplate> of(List<String> paths) throws IOException {
        Set<Path> all = new TreeSet<>();
        for (String path : paths) {
            for (Path step = Path.of(path); step.getNameCount() > 0; step = step.getParent()) {
                all.add(step);
            }
        }
        List<PathTemplate> templates = new ArrayList<>();
        for (Path path : all) {
            PosixFileAttributes found = Files.readAttributes(path, PosixFileAttributes.class);
            templates.add(
                    new PathTemplate(
                            path.toString(),
                            found.isDirectory(),
                            found.owner().getName(),
                            found.group().getName(),
                            PosixFilePermissions.toString(found.permissions())));
        }
        return templates;
    }

    /** Creates it empty, unless it exists. */
    void create() throws IOException {
        Path target = Path.of(path);
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        UserPrincipalLookupService accounts =
                target.getFileSystem().getUserPrincipalLookupService();
        UserPrincipal user = accounts.lookupPrincipalByName(owner);
        GroupPrincipal members = accounts.lookupPrincipalByGroupName(group);
        PosixFileAttributeView view =
                Files.getFileAttributeView(
                        directory ? Files.createDirectory(target) : Files.createFile(target),
                        PosixFileAttributeView.class,
                        LinkOption.NOFOLLOW_LINKS);
        view.setPermissions(PosixFilePermissions.fromString(mode));
        view.setGroup(members);
        view.setOwner(user);
        DurableFile.syncDirectory(target.getParent());
    }
}
