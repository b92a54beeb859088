package io.understudy.cli.show;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy service log}: the end of a service's log on a node. */
@Command(name = "log")
public final class LogCommand extends RemoteCommand {

    private static final int MOST = 1000;
    private static final long PAUSE_MILLIS = 500;

    @Option(names = "--follow", descriptionKey = "understudy.service.log.follow")
    private boolean follow;

    @Option(names = "--lines", descriptionKey = "understudy.service.log.lines", paramLabel = "N")
    private Integer lines;

    @Option(names = "--node", descriptionKey = "understudy.service.log.node", paramLabel = "NAME")
    private String source;

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    @Parameters(index = "1", paramLabel = "SERVICE", descriptionKey = "SERVICE")
    private String service;

    public LogCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        int wanted = lines == null ? 50 : lines;
        if (wanted < 1 || wanted > MOST) {
            throw console.failure(ExitCode.USAGE, "log.bad-lines", lines, MOST);
        }
        NodeClient client = node.client(console);
        String path = RestPath.ofService(instance, service) + "/log";
        JsonNode first =
                client.get(path + "?lines=" + wanted + (source == null ? "" : nodeQuery(source)));
        String shown = first.path("node").asText();
        if (!node.json()) {
            console.err().println(console.messages().text("log.of", service, shown));
        }
        long next = show(first);
        while (follow && !Thread.currentThread().isInterrupted()) {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            // Offsets count in one node's file, also after the service has moved.
            next = show(client.get(path + "?from=" + next + nodeQuery(shown)));
        }
        return ExitCode.DONE;
    }

    private static String nodeQuery(String name) {
        return "&node=" + RestPath.encoded(name);
    }

    private long show(JsonNode answer) {
        tell(answer, () -> console.out().print(answer.path("text").asText()));
        return answer.path("next").asLong();
    }
}
