package io.understudy.cli.aaa;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.text.Columns;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy radius logins}: the authentication log, and the explanation of an entry. */
@Command(synopsisSubcommandLabel = "COMMAND")
final class LoginLogCommands extends CommandGroup {

    private final Console console;

    LoginLogCommands(Console console) {
        this.console = console;
    }

    @Command
    int list(
            @Mixin NodeOptions node,
            @Mixin ListOptions list,
            @Option(names = "--rejected") boolean rejected) {
        return list.print(
                console,
                node,
                "logins",
                "&refused=" + rejected,
                "id",
                "at",
                "user",
                "accepted",
                "device",
                "rule");
    }

    @Command
    int explain(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "ID", descriptionKey = "aaa.option.login") long id,
            @Option(names = "--current") boolean current) {
        JsonNode explanation =
                node.client(console)
                        .get(AaaCommands.API + "logins/" + id + "/explanation?current=" + current);
        node.tell(console, explanation, () -> print(explanation));
        return ExitCode.DONE;
    }

    private void print(JsonNode explanation) {
        ObjectNode login = explanation.path("login").deepCopy();
        login.set("reason", login.at("/reason/text"));
        login.set("request", explanation.at("/evaluation/request"));
        new JsonTable(console)
                .printFields(
                        login, "at", "user", "device", "accepted", "reason", "rule", "request");
        console.out().println();
        String basis = explanation.path("basis").asText();
        console.say("aaa.basis." + basis);
        if (basis.equals("CURRENT") && !explanation.path("recorded").asBoolean()) {
            console.say("aaa.partial-request");
        }
        for (JsonNode step : explanation.at("/evaluation/steps")) {
            printStep(step, explanation.path("rule").asText());
        }
        if (explanation.at("/evaluation/shortened").asBoolean()) {
            console.say("aaa.shortened");
        }
        if (basis.equals("CURRENT")) {
            console.say(
                    explanation.hasNonNull("reason") ? "aaa.today-rejects" : "aaa.today-admits",
                    Columns.printable(explanation.at("/reason/text").asText()));
        }
    }

    private void printStep(JsonNode step, String decidingRule) {
        console.say(
                step.path("matched").asBoolean() ? "aaa.step-matched" : "aaa.step-failed",
                text("aaa.step." + step.path("kind").asText()),
                Columns.printable(step.path("name").asText()));
        for (JsonNode row : step.path("rows")) {
            String line = "  " + row.path("rule").asText() + ": " + row.path("text").asText();
            if (row.hasNonNull("actual")) {
                String actual = row.path("actual").asText();
                line +=
                        " ("
                                + text("aaa.field.request")
                                + ": "
                                + (actual.isEmpty() ? "-" : actual)
                                + ")";
            }
            if (row.path("rule").asText().equals(decidingRule)) {
                line += "  <- " + text("aaa.decided");
            }
            console.out().println(Columns.printable(line));
        }
    }

    private String text(String key) {
        return console.messages().text(key);
    }
}
