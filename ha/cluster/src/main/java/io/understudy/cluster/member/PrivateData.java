package io.understudy.cluster.member;

import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.os.files.DurableFile;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps a member's data from other local users. The data directory itself stays passable, because
 * PostgreSQL and ejabberd run as other users below it, and it is the working directory of a site's
 * services. So each entry of the product is closed by itself, and neither the umask nor anything
 * that a service put there is changed.
 */
final class PrivateData {

    private static final List<String> OF_ALL_MEMBERS =
            List.of(
                    "backup-state",
                    "configuration",
                    "console-authority",
                    "events",
                    "holds",
                    "leases",
                    "ledger",
                    "member",
                    "notices",
                    "people",
                    "procedures",
                    "removals",
                    "services");
    private static final List<String> OF_NODES =
            List.of("access", "audit", "copies", "decisions", "jobs", "served");

    /** Files that earlier releases created with the default mode. */
    private static final String FILES = "{last-info.json,served-last,hooks.log}*";

    private PrivateData() {}

    /** Creates the member's directories for its user alone, and restricts those that exist. */
    static void restrict(Path data, NodeConfiguration.Role role) throws IOException {
        List<String> names = new ArrayList<>(OF_ALL_MEMBERS);
        if (role != NodeConfiguration.Role.WITNESS) {
            names.addAll(OF_NODES);
        }
        for (String name : names) {
            DurableFile.makeDirectories(data.resolve(name));
            restrict(data.resolve(name), "rwx------");
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(data, FILES)) {
            for (Path file : files) {
                restrict(file, "rw-------");
            }
        }
    }

    /** A mount without modes, such as a share for backups, must not keep the member down. */
    private static void restrict(Path path, String mode) {
        try {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
        } catch (IOException e) {
            System.getLogger(PrivateData.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "other users may be able to read {0} ({1}); as its owner, run chmod go="
                                    + " {2}",
                            path,
                            e.getMessage(),
                            ShellWord.of(path));
        }
    }
}
