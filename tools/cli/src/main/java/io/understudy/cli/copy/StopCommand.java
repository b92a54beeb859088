package io.understudy.cli.copy;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code understudy backup stop}: stops a run; what is live stays as it is. */
@Command(name = "stop")
public final class StopCommand extends RemoteCommand {

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    @Parameters(index = "1", paramLabel = "RUN", descriptionKey = "backup.stop.run")
    private String run;

    public StopCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        JsonNode answer = node.client(console).delete(RestPath.ofCopyRun(instance, run));
        tell(answer, () -> console.say("backup.stopping", run, instance));
        return ExitCode.DONE;
    }
}
