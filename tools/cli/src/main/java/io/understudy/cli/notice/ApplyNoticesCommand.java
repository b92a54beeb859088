package io.understudy.cli.notice;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cluster.document.SavedFile;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.parse.Checked;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy alerts apply}: replaces the alert settings with those of a file. */
@Command(name = "apply")
final class ApplyNoticesCommand extends RemoteCommand {

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            required = true)
    private Path file;

    ApplyNoticesCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        Object settings = accepted(YamlDocument.parse(accepted(text()))).tree();
        // An empty file is left to the node to refuse.
        Map<String, Object> body = settings == null ? Map.of() : Map.of("settings", settings);
        JsonNode answer = node.client(console).change("PUT", NoticeCommands.ALL, body);
        tell(answer, () -> console.say("apply.done", answer.path("version").asText()));
        return ExitCode.DONE;
    }

    private Checked<String> text() {
        try {
            return file.equals(Path.of("-")) ? SavedFile.text(System.in) : SavedFile.text(file);
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "apply.unreadable", file);
        }
    }

    private <T> T accepted(Checked<T> read) {
        if (!read.isGood()) {
            throw new Failure(
                    ExitCode.FAILED,
                    console.messages().text("notices.invalid-file", file),
                    console.messages().text("apply.no-text.next"),
                    console.told(read.problems()));
        }
        return read.orThrow();
    }
}
