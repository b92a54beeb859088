package io.understudy.cli.procedure;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.show.LocalTimes;
import io.understudy.cli.text.Columns;
import io.understudy.cli.text.Table;
import io.understudy.core.view.TasksView;
import io.understudy.core.view.TasksView.TaskResult;
import io.understudy.core.view.TasksView.TaskView;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** {@code understudy cluster tasks}: each task's last result and next time. */
@Command
public final class TasksCommand extends RemoteCommand {
    public TasksCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        NodeClient client = node.client(console);
        JsonNode answer = client.get("/api/v1/tasks");
        tell(answer, () -> print(client.as(answer, TasksView.class)));
        return ExitCode.DONE;
    }

    private void print(TasksView view) {
        List<List<String>> rows = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        rows.add(
                Stream.of("task", "node", "last", "next")
                        .map(column -> text("column." + column))
                        .toList());
        for (TaskView task : view.tasks()) {
            String name =
                    text("kind." + task.kind())
                            + (task.instance() == null ? "" : " (" + task.instance() + ")");
            TaskResult last = task.last();
            rows.add(
                    List.of(
                            name,
                            task.node(),
                            last == null
                                    ? "-"
                                    : LocalTimes.show(last.time())
                                            + " "
                                            + text("outcome." + last.outcome()),
                            task.next() == null ? "-" : LocalTimes.show(task.next())));
            Stream.of(last == null ? null : last.problem(), task.waitingFor())
                    .filter(Objects::nonNull)
                    .forEach(why -> notes.add(name + ": " + why.in(console.messages().locale())));
        }
        if (view.tasks().isEmpty()) {
            notes.add(text("none"));
        } else {
            Table.print(console, rows);
        }
        view.unanswered().forEach(name -> notes.add(text("unanswered", name)));
        notes.forEach(note -> console.out().println(Columns.printable(note)));
    }

    private String text(String key, Object... values) {
        return Phrase.of("task." + key, values).in(console.messages().locale());
    }
}
