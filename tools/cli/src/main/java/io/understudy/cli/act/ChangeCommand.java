package io.understudy.cli.act;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.RemoteCommand;
import java.util.Map;

/** Changes something that has a name by one request, and shows what the answer says. */
abstract class ChangeCommand extends RemoteCommand {

    final String action;

    /**
     * @param action the last part of the address in REST, and of the text's key
     */
    ChangeCommand(Console console, String action) {
        super(console);
        this.action = action;
    }

    /** Returns the path in REST of what is changed. */
    abstract String path();

    /** Returns what is asked for. */
    abstract Map<String, Object> body();

    /** Tells a person what changed. */
    abstract void tellPeople(JsonNode answer);

    @Override
    public final Integer call() {
        JsonNode answer = node.client(console).post(path() + "/" + action, body());
        tell(answer, () -> tellPeople(answer));
        return ExitCode.DONE;
    }
}
