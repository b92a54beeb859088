package io.understudy.cli.notice;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.remote.RestPath;
import io.understudy.cluster.document.SavedFile;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.parse.Checked;
import io.understudy.core.view.NoticesView;
import io.understudy.core.view.NoticesView.Reached;
import io.understudy.core.view.NoticesView.Trial;
import io.understudy.text.Messages;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy alerts}: shows, replaces and tests the alert destinations. */
@Command(synopsisSubcommandLabel = "COMMAND")
public final class NoticeCommands extends CommandGroup {

    private static final String ALL = "/api/v1/notices";
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final Console console;

    public NoticeCommands(Console console) {
        this.console = console;
    }

    @Command
    int show(@Mixin NodeOptions node) {
        NodeClient client = node.client(console);
        JsonNode answer = client.get(ALL);
        node.tell(console, answer, () -> print(client.as(answer, NoticesView.class)));
        return ExitCode.DONE;
    }

    private void print(NoticesView view) {
        if (view.destinations().isEmpty()) {
            console.say("notices.none");
        }
        view.destinations().forEach(this::print);
    }

    private void print(Reached one) {
        if (one.failures() > 0) {
            Messages words = Messages.in(console.messages().locale());
            String why = words.text(one.problem());
            console.say("notices.fails", one.name(), one.failures(), why);
        } else if (one.reached() == null) {
            console.say("notices.never", one.name());
        } else {
            console.say("notices.reached", one.name(), one.reached());
        }
    }

    @Command
    int apply(
            @Mixin NodeOptions node,
            @Option(
                            names = {"-f", "--file"},
                            paramLabel = "FILE",
                            required = true)
                    Path file) {
        Object settings = accepted(file, YamlDocument.parse(accepted(file, text(file)))).tree();
        // An empty file is left to the node to refuse.
        Map<String, Object> body = settings == null ? Map.of() : Map.of("settings", settings);
        JsonNode answer = node.client(console).change("PUT", ALL, body);
        node.tell(
                console, answer, () -> console.say("apply.done", answer.path("version").asText()));
        return ExitCode.DONE;
    }

    private Checked<String> text(Path file) {
        try {
            return file.equals(Path.of("-")) ? SavedFile.text(System.in) : SavedFile.text(file);
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "apply.unreadable", file);
        }
    }

    private <T> T accepted(Path file, Checked<T> read) {
        if (!read.isGood()) {
            throw new Failure(
                    ExitCode.FAILED,
                    console.messages().text("notices.invalid-file", file),
                    console.messages().text("apply.no-text.next"),
                    console.told(read.problems()));
        }
        return read.orThrow();
    }

    @Command
    int test(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "DESTINATION", descriptionKey = "DESTINATION") String name) {
        NodeClient client = node.client(console).waiting(LIMIT);
        String path = ALL + "/destinations/" + RestPath.encoded(name) + "/test";
        JsonNode answer = client.change("POST", path, Map.of());
        List<Trial> trials = new ArrayList<>();
        answer.forEach(one -> trials.add(client.as(one, Trial.class)));
        node.tell(console, answer, () -> trials.forEach(this::say));
        return trials.stream().allMatch(Trial::arrived) ? ExitCode.DONE : ExitCode.FAILED;
    }

    private void say(Trial trial) {
        if (trial.arrived()) {
            console.say("notices.arrived", trial.node(), trial.millis());
        } else {
            Messages words = Messages.in(console.messages().locale());
            console.say("notices.missed", trial.node(), words.text(trial.problem()));
        }
    }
}
