package io.understudy.cli.licences;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy licences activate}: activates a licence file on a node. */
@Command(name = "activate")
final class ActivateCommand extends RemoteCommand {

    @Parameters(index = "0", paramLabel = "NODE", descriptionKey = "licences.option.node")
    private String target;

    @Parameters(index = "1", paramLabel = "FILE", descriptionKey = "licences.option.licence-file")
    private Path file;

    @Option(names = "--standby")
    private boolean standby;

    ActivateCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        byte[] licence = new LicenceFiles(console).read(file);
        String path =
                "pair/activations?node=%s&role=%s"
                        .formatted(RestPath.encoded(target), standby ? "STANDBY" : "MAIN");
        JsonNode answer =
                node.client(console)
                        .upload(LicenceFiles.API + path, BodyPublishers.ofByteArray(licence));
        tell(
                answer,
                () ->
                        new LicenceScreen(console)
                                .table(
                                        answer.path("activations"),
                                        "product",
                                        "licence",
                                        "node",
                                        "role",
                                        "quantity",
                                        "ends",
                                        "state"));
        return ExitCode.DONE;
    }
}
