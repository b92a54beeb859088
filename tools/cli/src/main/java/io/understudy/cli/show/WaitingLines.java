package io.understudy.cli.show;

import io.understudy.cli.text.Wrapping;
import io.understudy.core.view.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The changes of an instance that what runs does not have yet, each with its command. */
final class WaitingLines {

    private static final int WIDTH = 80;
    private static final int INDENT = 4;

    private WaitingLines() {}

    static List<String> lines(ClusterView.Instance instance, AnswerWords words, Style style) {
        List<String> lines = new ArrayList<>();
        for (ClusterView.Waiting one : instance.waiting()) {
            String sentence =
                    words.shared(
                            "waiting." + (one.command() == null ? "NODE" : one.part()),
                            Map.of("name", one.name(), "node", one.node()));
            Wrapping.wrap(sentence, WIDTH - INDENT)
                    .forEach(line -> lines.add(" ".repeat(INDENT) + style.warning(line)));
            if (one.command() != null) {
                // On a line of its own and whole, to be copied.
                lines.add(" ".repeat(INDENT + 2) + style.strong(one.command()));
            }
        }
        return lines;
    }
}
