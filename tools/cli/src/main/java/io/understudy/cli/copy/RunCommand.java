package io.understudy.cli.copy;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.show.AnswerWords;
import io.understudy.cli.text.Durations;
import io.understudy.core.view.CopyRunView;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** Begins a run of copying and shows how it gets on, until it has ended or the wait is over. */
abstract class RunCommand extends RemoteCommand {

    private static final Duration USUAL_WAIT = Duration.ofSeconds(60);
    private static final Duration ANY_WAIT = Duration.ofDays(365);

    private final String kind;

    /** Set by the subclass, for which it may be optional. */
    String instance;

    @Option(names = "--wait", paramLabel = "DURATION")
    private String wait;

    @Option(names = "--watch", descriptionKey = "run.watch")
    private boolean watch;

    /**
     * @param kind BACKUP, RESTORE, DRILL or BACK
     */
    RunCommand(Console console, String kind) {
        super(console);
        this.kind = kind;
    }

    /** Returns which databases are asked for; none: all that are configured for it. */
    abstract List<String> databases();

    /** Returns which set is asked for; null: the newest. */
    String set() {
        return null;
    }

    /** Returns whether databases may be replaced that hold changes of their own. */
    boolean replacesOwn() {
        return false;
    }

    /** Says what will happen, and asks where that is due; throws if it is not to be. */
    void prepare(NodeClient client) {}

    @Override
    public Integer call() throws InterruptedException {
        Duration limit = limit(USUAL_WAIT);
        NodeClient client = node.client(console);
        prepare(client);
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("kind", kind);
        body.put("databases", databases());
        body.put("set", set());
        body.put("replaceOwn", replacesOwn());
        long began = System.nanoTime();
        JsonNode answer = client.post(RestPath.ofCopies(instance) + "/runs", body);
        // Only the node that began a run remembers it.
        RunWatch progress = new RunWatch(console, client.staying(), !node.json());
        JsonNode last = progress.follow(answer, limit);
        return conclude(client, last, Duration.ofNanos(System.nanoTime() - began));
    }

    final Duration limit(Duration usual) {
        return Durations.waitLimit(console, wait, watch ? ANY_WAIT : usual);
    }

    private int conclude(NodeClient client, JsonNode answer, Duration took) {
        CopyRunView run = client.as(answer, CopyRunView.class);
        if (node.json()) {
            console.out().println(answer.toPrettyString());
            console.out().flush();
        }
        String what = new AnswerWords(console.messages()).of("copy-kind", run.kind());
        return switch (run.state()) {
            case "DONE" -> {
                if (!node.json()) {
                    console.say("run.done", what, instance, Durations.show(took.toMillis()));
                }
                yield ExitCode.DONE;
            }
            case "RUNNING" -> {
                if (!node.json()) {
                    console.say("run.running", what, instance, run.id());
                    console.out().println("  understudy backup status " + instance + " --watch");
                    console.out().flush();
                }
                yield ExitCode.IN_PROGRESS;
            }
            case "STOPPED" -> throw console.failure(ExitCode.FAILED, "run.stopped", what, instance);
            default -> throw failed(run, what);
        };
    }

    private Failure failed(CopyRunView run, String what) {
        List<CopyRunView.Part> bad =
                run.parts().stream().filter(p -> "FAILED".equals(p.state())).toList();
        RunLines lines = new RunLines(console);
        List<String> names = bad.stream().map(CopyRunView.Part::database).toList();
        return new Failure(
                ExitCode.FAILED,
                console.messages()
                        .text("run.failed", what, instance, bad.size(), run.parts().size()),
                console.messages().text("run.failed.next", String.join(" ", names)),
                bad.stream().flatMap(p -> lines.problem(p).stream()).toList());
    }
}
