package io.understudy.cli.act;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.text.Durations;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.DirectoryView;
import io.understudy.core.view.FileSyncView;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy instance sync-files}: waits until the standby has every earlier change of the
 * files.
 */
@Command(name = "sync")
public final class FileSyncCommand extends RemoteCommand {

    private static final Duration POLL = Duration.ofMillis(250);

    @Parameters(index = "0", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    @Option(names = "--wait", paramLabel = "DURATION", descriptionKey = "files.wait")
    private String wait;

    public FileSyncCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        long deadline =
                System.nanoTime()
                        + Durations.waitLimit(console, wait, Duration.ofMinutes(5)).toNanos();
        NodeClient client = node.client(console);
        JsonNode answer = client.post(RestPath.ofInstance(instance) + "/files/sync", Map.of());
        FileSyncView requested = client.as(answer, FileSyncView.class);
        while (!isDone(requested, client.as(client.get("/api/v1/cluster"), ClusterView.class))) {
            if (System.nanoTime() - deadline > 0) {
                throw console.failure(ExitCode.IN_PROGRESS, "files.in-progress", instance);
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        tell(answer, () -> console.say("files.synced", instance));
        return ExitCode.DONE;
    }

    private boolean isDone(FileSyncView requested, ClusterView cluster) {
        ClusterView.Instance now =
                cluster.groups().stream()
                        .flatMap(group -> group.instances().stream())
                        .filter(
                                one ->
                                        one.name().equals(instance)
                                                && one.epoch() <= requested.epoch())
                        .findFirst()
                        .orElseThrow(
                                () -> console.failure(ExitCode.FAILED, "files.moved", instance));
        long complete =
                now.files().stream().filter(directory -> hasRound(directory, requested)).count();
        return now.epoch() == requested.epoch() && complete == requested.rounds().size();
    }

    private static boolean hasRound(DirectoryView directory, FileSyncView requested) {
        return directory.node().equals(requested.node())
                && directory.round()
                        >= requested.rounds().getOrDefault(directory.path(), Long.MAX_VALUE);
    }
}
