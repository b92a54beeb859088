package io.understudy.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.text.Columns;
import io.understudy.core.view.ClusterBackupView;
import io.understudy.core.view.ClusterBackupView.BackupState;
import io.understudy.core.view.ClusterBackupView.ContentCheck;
import io.understudy.core.view.ClusterBackupView.StoreCoverage;
import java.util.Objects;
import picocli.CommandLine.Command;

/** {@code understudy cluster-backup coverage}: what protects each store. Exits with 1 on a gap. */
@Command(name = "coverage")
final class CoverageCommand extends RemoteCommand {

    CoverageCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        NodeClient client = node.client(console);
        JsonNode restored = client.get(ClusterBackupCommands.PATH + "/activity").path("restored");
        JsonNode answer = client.get(ClusterBackupCommands.PATH);
        ClusterBackupView view = client.as(answer, ClusterBackupView.class);
        tell(
                answer,
                () -> {
                    print(view);
                    restored.forEach(
                            one ->
                                    console.say(
                                            "archive.recovered",
                                            RecoverCommand.name(one),
                                            one.path("time").asText(),
                                            one.path("node").asText(),
                                            one.path("command").asText()));
                });
        boolean complete =
                view.state() == BackupState.OK
                        && view.problems().isEmpty()
                        && view.stores().stream().allMatch(store -> store.gap() == null);
        return complete ? ExitCode.DONE : ExitCode.FAILED;
    }

    private void print(ClusterBackupView view) {
        console.out().println(Columns.printable(view.message()));
        for (StoreCoverage store : view.stores()) {
            String name = Columns.printable(store.instance() + "/" + store.name());
            console.out()
                    .println(
                            store.gap() != null
                                    ? Columns.printable(store.gap())
                                    : console.messages()
                                            .text("archive.covered", name, store.backedUp()));
            store.windows()
                    .forEach(
                            window ->
                                    console.say(
                                            "archive.window", name, window.from(), window.to()));
            if (store.contentCheck() != null) {
                ContentCheck check = store.contentCheck();
                console.out()
                        .println(
                                check.message() != null
                                        ? Columns.printable(check.message())
                                        : console.messages()
                                                .text("archive.was-equal", name, check.time()));
            }
        }
        console.say(
                "archive.off-site",
                Objects.requireNonNullElse(view.offSite(), "-"),
                view.lastDrill() == null || view.lastDrill().error() != null
                        ? "-"
                        : view.lastDrill().ended());
        view.problems().forEach(problem -> console.out().println(Columns.printable(problem)));
    }
}
