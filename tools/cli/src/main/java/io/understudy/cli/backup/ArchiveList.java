package io.understudy.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.pack.ArchiveSize;
import io.understudy.backup.pack.Inventory;
import io.understudy.backup.repository.ArchiveName;
import io.understudy.backup.repository.Repository;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.show.Bytes;
import io.understudy.cli.text.Columns;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupArchives;
import io.understudy.os.io.ResourceStack;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Shows the state of cluster backups, and the archives on the nodes and off site. */
public record ArchiveList(Console console) {

    private static final int SIZE_WIDTH = 10;

    public int show(NodeOptions node) {
        NodeClient client = node.client(console);
        JsonNode answer = client.get(ClusterBackupCommands.PATH + "/archives");
        node.tell(console, answer, () -> print(client, client.as(answer, BackupArchives.class)));
        return ExitCode.DONE;
    }

    /** Lists a directory or an off-site target, without a node and without the passphrase. */
    public int show(String source, Path rcloneConfig) {
        try (ResourceStack resources = new ResourceStack()) {
            Repository repository =
                    ArchiveOptions.repository(console, source, rcloneConfig, resources);
            List<String> clusters =
                    repository.index().newest().stream()
                            .map(ArchiveName::prefix)
                            .distinct()
                            .toList();
            if (clusters.isEmpty()) {
                throw new BackupException(
                        Phrase.of("backup.none-there"), Phrase.of("backup.fix-and-repeat"));
            }
            for (String prefix : clusters) {
                print(Inventory.EMPTY.refreshed(repository, prefix));
            }
        } catch (IOException e) {
            throw ClusterBackupCommands.failure(console, source, e);
        }
        console.out().flush();
        return ExitCode.DONE;
    }

    private void print(Inventory inventory) {
        for (ArchiveName one : inventory.index().newest()) {
            long bytes =
                    inventory.index().archives().get(one)
                            + inventory.size(one).map(ArchiveSize::totalBytes).orElse(0L);
            String remark = "";
            if (inventory.index().unconfirmed().contains(one)) {
                remark = "  " + console.messages().text("archive.unconfirmed");
            } else if (inventory.damaged().containsKey(one)) {
                remark =
                        "  "
                                + console.messages()
                                        .text(
                                                "archive.damaged",
                                                Columns.printable(inventory.damaged().get(one)));
            } else if (inventory.archivedAway().containsKey(one)) {
                remark =
                        "  "
                                + console.messages()
                                        .text(
                                                "archive.away",
                                                Columns.printable(
                                                        inventory.archivedAway().get(one)));
            }
            console.out()
                    .println(
                            one.created().truncatedTo(ChronoUnit.SECONDS)
                                    + Columns.right(Bytes.show(bytes), SIZE_WIDTH)
                                    + "  "
                                    + Columns.printable(one.toString())
                                    + remark);
        }
    }

    private void print(NodeClient client, BackupArchives found) {
        JsonNode status = client.get(ClusterBackupCommands.PATH);
        console.out().println(status.path("message").asText());
        if (status.path("state").asText().equals("FAILED")) {
            console.out().println(status.at("/lastFailure/next").asText());
        }
        for (BackupArchive one : found.archives()) {
            String size = Columns.right(Bytes.show(one.bytes()), SIZE_WIDTH);
            console.out()
                    .println(
                            one.created()
                                    + size
                                    + "  "
                                    + one.node()
                                    + ":"
                                    + one.path()
                                    + remark(one));
        }
        for (BackupArchive one : found.offSite()) {
            console.out()
                    .println(
                            one.created()
                                    + Columns.right(Bytes.show(one.bytes()), SIZE_WIDTH)
                                    + "  "
                                    + Columns.printable(one.path())
                                    + remark(one));
        }
        found.unreachable().forEach(name -> console.say("archive.unlisted", name));
    }

    private String remark(BackupArchive archive) {
        if (archive.damagedFile() != null) {
            return "  "
                    + console.messages()
                            .text("archive.damaged", Columns.printable(archive.damagedFile()));
        }
        return archive.addedBytes() == null
                ? ""
                : "  " + console.messages().text("archive.added", Bytes.show(archive.addedBytes()));
    }
}
