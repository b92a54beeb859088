package io.understudy.cli.show;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.text.Page;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Option;

/** A command that shows a page once, or with {@code --watch} anew every second. */
public abstract class WatchedCommand extends RemoteCommand {

    private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

    @Option(names = "--watch")
    private boolean watch;

    protected WatchedCommand(Console console) {
        super(console);
    }

    /** Asks the node for what is shown. */
    protected abstract JsonNode ask(NodeClient client);

    /** Returns the page for people. */
    protected abstract List<String> lines(NodeClient client, JsonNode answer);

    @Override
    public final Integer call() {
        NodeClient client = node.client(console);
        if (!watch) {
            JsonNode answer = ask(client);
            tell(answer, () -> lines(client, answer).forEach(console.out()::println));
            return ExitCode.DONE;
        }
        Page page = new Page(console);
        page.clear();
        while (!Thread.currentThread().isInterrupted()) {
            try {
                page.draw(lines(client, ask(client)));
            } catch (Failure e) {
                page.draw(List.of(e.getMessage(), e.next()));
            }
            LockSupport.parkNanos(EVERY_NANOS);
        }
        return ExitCode.DONE;
    }
}
