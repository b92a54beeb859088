package io.understudy.cli.show;

import io.understudy.cli.Console;
import io.understudy.cli.text.Columns;
import io.understudy.core.view.EventView;

/** An event as a line: number, local time, severity, node, sentence. */
final class EventLine {

    /** Most names of nodes are no longer. */
    private static final int NODE = 12;

    private EventLine() {}

    static String of(EventView event, Console console) {
        String severity = String.valueOf(event.severity());
        String mark =
                switch (severity) {
                    case "ALARM" -> "!!";
                    case "WARNING" -> " !";
                    default -> "  ";
                };
        return String.join(
                " ",
                Columns.right(Long.toString(event.number()), 5),
                LocalTimes.showMillis(event.time()),
                Style.of(console).severity(severity, mark),
                filled(event.node() == null ? "-" : event.node()),
                new AnswerWords(console.messages()).event(event));
    }

    /** The name is whole, as the line has no end that it must keep to. */
    private static String filled(String node) {
        return node + " ".repeat(Math.max(0, NODE - node.length()));
    }
}
