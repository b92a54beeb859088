package io.understudy.cli.act;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.show.LocalTimes;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy instance maintenance on}: maintenance of an instance, with an end. */
@Command(name = "hold")
public final class HoldCommand extends RemoteCommand {

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    @ArgGroup(multiplicity = "1")
    private EndOptions end;

    @Option(names = "--reason", paramLabel = "TEXT", required = true)
    private String reason;

    @Option(names = "--replace")
    private boolean replace;

    public HoldCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        Map<String, Object> body = new LinkedHashMap<>(end.fields(console));
        body.put("reason", reason);
        body.put("replace", replace);
        NodeClient client = node.client(console);
        JsonNode answer = client.post(path(instance), body);
        tell(
                answer,
                () ->
                        console.say(
                                "hold.done",
                                instance,
                                LocalTimes.show(answer.get("until").asText())));
        return ExitCode.DONE;
    }

    static String path(String instance) {
        return RestPath.ofInstance(instance) + "/hold";
    }
}
