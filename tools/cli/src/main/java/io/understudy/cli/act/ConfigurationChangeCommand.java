package io.understudy.cli.act;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.text.Columns;
import io.understudy.cli.text.DiffLines;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** A command that shows how the configuration would change, and then changes it. */
public abstract class ConfigurationChangeCommand extends RemoteCommand {

    @Option(names = "--dry-run")
    private boolean dryRun;

    @Option(names = "--yes")
    private boolean yes;

    /** Sends the change to a node. */
    protected interface Request {
        JsonNode send(boolean dryRun, String ifMatch);
    }

    protected ConfigurationChangeCommand(Console console) {
        super(console);
    }

    /**
     * Previews the change and applies it.
     *
     * @param unchangedKey the text to print if nothing differs
     */
    protected final int change(Request request, String unchangedKey) {
        JsonNode preview = request.send(true, "*");
        List<String> lines = new ArrayList<>();
        preview.path(preview.has("differences") ? "differences" : "changes")
                .forEach(line -> lines.add(line.asText()));
        if (!node.json()) {
            lines.forEach(line -> DiffLines.of(line).forEach(console.out()::println));
            console.out().flush();
        }
        // A line that starts with "!" is a notice, not a difference.
        if (dryRun || lines.stream().allMatch(line -> line.startsWith("!"))) {
            return conclude(preview, dryRun ? "apply.dry-run" : unchangedKey);
        }
        // Scripts are not asked.
        if (preview.path("interrupts").asBoolean()
                && console.terminal()
                && System.console() != null) {
            new OperatorConsent(console).require(yes, "apply.interrupts");
        }
        return conclude(
                request.send(false, '"' + preview.path("version").asText() + '"'), "apply.done");
    }

    /** Prints which version is about to be restored. */
    protected final void announceRollback(JsonNode version) {
        if (!node.json()) {
            console.say(
                    "apply.former",
                    version.path("version").asText(),
                    Columns.printable(version.path("by").asText()),
                    version.path("time").asText());
        }
    }

    private int conclude(JsonNode answer, String key) {
        tell(answer, () -> console.say(key, answer.path("version").asText()));
        return ExitCode.DONE;
    }
}
