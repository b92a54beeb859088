package io.understudy.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.show.Bytes;
import io.understudy.cli.text.Columns;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupArchives;

/** Shows the state of cluster backups, and the archives on the nodes and off site. */
public record ArchiveList(Console console) {

    private static final int SIZE_WIDTH = 10;

    public int show(NodeOptions node) {
        NodeClient client = node.client(console);
        JsonNode answer = client.get(ClusterBackupCommands.PATH + "/archives");
        node.tell(console, answer, () -> print(client, client.as(answer, BackupArchives.class)));
        return ExitCode.DONE;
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
