package io.understudy.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.text.Columns;
import io.understudy.cli.text.CommandTexts;
import io.understudy.core.view.ClusterBackupView;
import io.understudy.core.view.ClusterBackupView.BackupState;
import io.understudy.core.view.ClusterBackupView.ContentCheck;
import io.understudy.core.view.ClusterBackupView.StoreCoverage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;

/** {@code understudy backup coverage}: what protects each store. Exits with 1 on a gap. */
@Command(name = "coverage")
public final class CoverageCommand extends RemoteCommand {

    public CoverageCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        NodeClient client = node.client(console);

        JsonNode answer = client.get(ClusterBackupCommands.PATH);
        ClusterBackupView view = client.as(answer, ClusterBackupView.class);
        tell(answer, () -> lines(console, client, view).forEach(console.out()::println));
        boolean complete =
                view.state() == BackupState.OK
                        && view.problems().isEmpty()
                        && view.stores().stream().allMatch(store -> store.gap() == null);
        return complete ? ExitCode.DONE : ExitCode.FAILED;
    }

    /** Describes what protects each store, and the restored databases. */
    public static List<String> lines(Console console, NodeClient client, ClusterBackupView view) {
        CommandTexts texts = console.messages();
        List<String> lines = new ArrayList<>(List.of(view.message()));
        for (StoreCoverage store : view.stores()) {
            String name = store.instance() + "/" + store.name();
            lines.add(
                    store.gap() != null
                            ? store.gap()
                            : texts.text("archive.covered", name, store.backedUp()));
            store.windows()
                    .forEach(
                            one ->
                                    lines.add(
                                            texts.text(
                                                    "archive.window", name, one.from(), one.to())));
            ContentCheck check = store.contentCheck();
            if (check != null) {
                lines.add(
                        check.message() != null
                                ? check.message()
                                : texts.text("archive.was-equal", name, check.time()));
            }
        }
        lines.add(
                texts.text(
                        "archive.off-site",
                        Objects.requireNonNullElse(view.offSite(), "-"),
                        view.lastDrill() == null || view.lastDrill().error() != null
                                ? "-"
                                : view.lastDrill().ended()));
        lines.addAll(view.problems());
        lines.replaceAll(Columns::printable);
        for (JsonNode one : client.get(ClusterBackupCommands.PATH + "/activity").path("restored")) {
            lines.add(RecoverCommand.describe(texts, one));
        }
        return lines;
    }
}
