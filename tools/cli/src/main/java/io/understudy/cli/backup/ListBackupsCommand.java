package io.understudy.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.show.Bytes;
import io.understudy.cli.text.Columns;
import io.understudy.core.view.ClusterBackupView.BackupArchive;
import io.understudy.core.view.ClusterBackupView.BackupArchives;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;

/**
 * {@code understudy cluster-backup list}: the state, and the archives on the nodes and off site.
 */
@Command(name = "list")
final class ListBackupsCommand extends RemoteCommand {

    private static final int SIZE_WIDTH = 10;

    ListBackupsCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        NodeClient client = node.client(console);
        JsonNode answer = client.get(ClusterBackupCommands.PATH + "/archives");
        tell(answer, () -> print(client, client.as(answer, BackupArchives.class)));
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
            console.out().println(one.created() + size + "  " + one.node() + ":" + one.path());
        }
        for (BackupArchive one :
                Objects.requireNonNullElse(found.offSite(), List.<BackupArchive>of())) {
            console.out()
                    .println(
                            one.created()
                                    + Columns.right(Bytes.show(one.bytes()), SIZE_WIDTH)
                                    + "  "
                                    + Columns.printable(one.path()));
        }
        found.unreachable().forEach(name -> console.say("archive.unlisted", name));
    }
}
