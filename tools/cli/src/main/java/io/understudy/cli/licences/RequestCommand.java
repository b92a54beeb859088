package io.understudy.cli.licences;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy licences request}: saves the host file of a main server. */
@Command(name = "request")
final class RequestCommand extends RemoteCommand {

    @Parameters(paramLabel = "NODE", descriptionKey = "licences.option.main")
    private String main;

    @Option(names = "--end-user", paramLabel = "KEY=VALUE")
    private Map<String, String> endUser;

    @Option(names = "--applicant", paramLabel = "KEY=VALUE")
    private Map<String, String> applicant;

    @Option(names = "--note", paramLabel = "TEXT", descriptionKey = "licences.option.note")
    private String note;

    @Option(names = "--directory", paramLabel = "DIR", descriptionKey = "licences.option.directory")
    private Path directory = Path.of(".");

    RequestCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        LicenceFiles files = new LicenceFiles(console);
        files.requireWritable(directory);
        ObjectNode request =
                NodeClient.JSON.createObjectNode().put("node", main).put("applicant", note);
        request.putPOJO("endUser", endUser).putPOJO("applicantContact", applicant);
        JsonNode signed = node.client(console).post(LicenceFiles.API + "pair/host-file", request);
        Path saved = files.save(signed, directory);
        tell(signed, () -> console.say("licences.requested", saved));
        return ExitCode.DONE;
    }
}
