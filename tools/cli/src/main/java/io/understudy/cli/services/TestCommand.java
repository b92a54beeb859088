package io.understudy.cli.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code understudy service test}: has a built-in service answer a request on each node. */
@Command(name = "test")
public final class TestCommand extends ServiceCommand {

    public TestCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        String path = path() + "/test";
        JsonNode tests = client().post(path, Map.of());
        tell(tests, () -> ServiceWait.lines(tests, "").forEach(console.out()::println));
        console.out().flush();
        if (!ServiceWait.allPassed(tests)) {
            throw console.failure(ExitCode.FAILED, "services.test-failed", service());
        }
        return ExitCode.DONE;
    }
}
