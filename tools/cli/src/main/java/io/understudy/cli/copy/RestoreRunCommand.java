package io.understudy.cli.copy;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.act.OperatorConsent;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RestPath;
import io.understudy.core.view.CopiesView;
import io.understudy.core.view.CopySetView;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy backup standby restore}: says which databases of the node that stands by are
 * replaced by what, and what is lost by it; asks; restores.
 */
@Command(name = "run")
public final class RestoreRunCommand extends RunCommand {

    private final OperatorConsent confirmation;

    @Parameters(index = "1..*", paramLabel = "DATABASE", descriptionKey = "run.databases")
    private List<String> databases = List.of();

    @Option(names = "--set", paramLabel = "ID", descriptionKey = "run.set")
    private String set;

    @Option(names = "--replace-own")
    private boolean replaceOwn;

    @Option(names = "--yes")
    private boolean yes;

    public RestoreRunCommand(Console console) {
        super(console, "RESTORE");
        this.confirmation = new OperatorConsent(console);
    }

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    void setInstance(String name) {
        instance = name;
    }

    @Override
    void prepare(NodeClient client) {
        JsonNode answer = client.get(RestPath.ofCopies(instance));
        // The sets, and the run, are those of the node that has just answered.
        NodeClient here = client.staying();
        List<CopySetView> sets = SetsCommand.sets(here, instance);
        RestorePlan plan = new RestorePlan(console, here.as(answer, CopiesView.class), sets);
        List<RestorePlan.Change> changes = plan.changes(databases, set, replaceOwn);
        databases = changes.stream().map(RestorePlan.Change::database).toList();
        if (!node.json()) {
            plan.lines(changes).forEach(console.out()::println);
            console.out().flush();
        }
        confirmation.require(yes, "restore.run");
    }

    @Override
    List<String> databases() {
        return databases;
    }

    @Override
    String set() {
        return set;
    }

    @Override
    boolean replacesOwn() {
        return replaceOwn;
    }
}
