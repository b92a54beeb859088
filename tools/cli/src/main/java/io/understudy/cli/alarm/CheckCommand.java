package io.understudy.cli.alarm;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.show.AnswerWords;
import io.understudy.cli.text.Columns;
import io.understudy.core.view.AlarmView;
import io.understudy.core.view.AlarmView.AlarmState;
import io.understudy.core.view.AlarmsView;
import io.understudy.text.SingleLine;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * {@code understudy alarms check}: the alarms with the output and exit codes of a Nagios plugin.
 */
@Command(name = "check", exitCodeOnInvalidInput = 3, exitCodeOnExecutionException = 3)
public final class CheckCommand extends RemoteCommand {

    /** Nagios reads only the first few kilobytes of a plugin's output. */
    private static final int MAX_DETAIL_LINES = 10;

    /** In the order of their exit codes. */
    private enum Result {
        OK,
        WARNING,
        CRITICAL,
        UNKNOWN
    }

    @Spec private CommandSpec spec;

    public CheckCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        AlarmStateCommand.requireUrlLast(spec, console);
        try {
            NodeClient client = node.client(console);
            JsonNode answer = client.get(AlarmsCommand.PATH);
            AlarmsView view = client.as(answer, AlarmsView.class);
            List<AlarmView> reported = view.alarms().stream().filter(AlarmView::reported).toList();
            tell(answer, () -> print(view, reported));
            return result(reported).ordinal();
        } catch (Failure e) {
            console.out().println(firstLine(Result.UNKNOWN, e.getMessage() + " " + e.next()));
            console.out().flush();
            return Result.UNKNOWN.ordinal();
        }
    }

    private static Result result(List<AlarmView> reported) {
        if (reported.isEmpty()) {
            return Result.OK;
        }
        return count(reported, "ALARM") > 0 ? Result.CRITICAL : Result.WARNING;
    }

    private void print(AlarmsView view, List<AlarmView> reported) {
        AnswerWords words = new AnswerWords(console.messages());
        long silenced =
                view.alarms().stream().filter(a -> a.state() == AlarmState.SILENCED).count();
        String summary;
        if (!reported.isEmpty()) {
            summary = words.sentence(reported.get(0).what());
        } else if (silenced > 0) {
            summary = words.text("check.silenced", silenced);
        } else {
            summary =
                    view.headline() == null
                            ? words.of("alarms", "none")
                            : words.sentence(view.headline().what());
        }
        console.out()
                .printf(
                        Locale.ROOT,
                        "%s | alarms=%d;;0;0 warnings=%d;0;;0 silenced=%d;;;0%n",
                        firstLine(result(reported), summary),
                        count(reported, "ALARM"),
                        count(reported, "WARNING"),
                        silenced);
        reported.stream()
                .limit(MAX_DETAIL_LINES)
                .map(alarm -> detail(alarm, words))
                .forEach(console.out()::println);
    }

    private static String detail(AlarmView alarm, AnswerWords words) {
        return text(
                String.join(
                        " ",
                        "[" + result(List.of(alarm)) + "]",
                        alarm.code() + ":",
                        words.sentence(alarm.what()),
                        words.sentence(alarm.why()),
                        words.sentence(alarm.effect()),
                        words.sentence(alarm.next())));
    }

    private static long count(List<AlarmView> alarms, String severity) {
        return alarms.stream().filter(alarm -> alarm.severity().equals(severity)).count();
    }

    private static String firstLine(Result result, String summary) {
        return "UNDERSTUDY " + result + " - " + text(summary);
    }

    /** A vertical bar would start the performance data. */
    private static String text(String any) {
        return Columns.printable(SingleLine.of(any)).replace('|', '/').strip();
    }
}
