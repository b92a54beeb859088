package io.understudy.cli.procedure;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.parse.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * Reads the groups from standard input as a node of this build would. Nodes of other builds run
 * this before an upgrade or a rollback, so its name, input and exit code must not change.
 */
@Command(name = "check-configuration", hidden = true)
public record CheckConfigurationCommand(Console console, InputStream in)
        implements Callable<Integer> {

    @Override
    public Integer call() throws IOException {
        String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        List<Problem> problems =
                text.isBlank()
                        ? List.of()
                        : YamlDocument.groups(text, ValidationContext.unknown()).problems();
        console.told(problems).forEach(console.err()::println);
        return problems.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
    }
}
