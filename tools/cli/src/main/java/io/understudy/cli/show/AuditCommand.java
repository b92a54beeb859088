package io.understudy.cli.show;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.text.Columns;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy access audit}: who changed what. */
@Command(name = "audit")
public final class AuditCommand extends RemoteCommand {

    private static final String PATH = "/api/v1/audit?";
    private static final int MOST = 500;
    private static final Duration EXPORT_LIMIT = Duration.ofMinutes(2);

    @Option(names = "--grep", paramLabel = "TEXT")
    private String text;

    @Option(names = "--who", paramLabel = "NAME")
    private String who;

    @Option(names = "--since", paramLabel = "TIME")
    private String since;

    @Option(names = "--until", paramLabel = "TIME")
    private String until;

    @Option(names = "--limit", paramLabel = "N")
    private int limit = 50;

    @Option(names = "--csv")
    private boolean csv;

    public AuditCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (limit < 1 || limit > MOST) {
            throw console.failure(ExitCode.USAGE, "audit.bad-limit", limit, MOST);
        }
        StringBuilder query = new StringBuilder(PATH).append("limit=").append(limit);
        EventFilterOptions.add(query, "text", text);
        EventFilterOptions.add(query, "who", who);
        EventFilterOptions.add(query, "since", EventFilterOptions.time(since, console));
        EventFilterOptions.add(query, "until", EventFilterOptions.time(until, console));
        NodeClient client = node.client(console);
        if (csv) {
            // UTF-8 whatever the terminal speaks: the file is for a spreadsheet.
            String table = client.waiting(EXPORT_LIMIT).text(query.toString(), "text/csv");
            console.out().writeBytes(table.getBytes(StandardCharsets.UTF_8));
            console.out().flush();
            return ExitCode.DONE;
        }
        JsonNode page = client.get(query + (node.json() ? "" : "&merge=true"));
        tell(page, () -> show(page));
        return ExitCode.DONE;
    }

    /** The newest is the last line, as with events. */
    private void show(JsonNode page) {
        List<JsonNode> records = new ArrayList<>();
        page.path("records").forEach(records::add);
        Collections.reverse(records);
        if (records.isEmpty()) {
            console.say("audit.none");
        }
        records.forEach(one -> console.out().println(Columns.printable(line(one))));
        if (!page.path("next").asText().isEmpty()) {
            console.say("audit.more", limit);
        }
        page.path("silent").forEach(member -> console.say("audit.silent", member.asText()));
    }

    private String line(JsonNode record) {
        StringBuilder line =
                new StringBuilder(LocalTimes.show(record.path("time").asText()))
                        .append("  ")
                        .append(record.path("who").asText())
                        .append(" (")
                        .append(record.path("how").asText())
                        .append(", ")
                        .append(record.path("from").asText())
                        .append(")  ")
                        .append(message(record, "action").orElse(record.path("object").asText()))
                        .append("  ")
                        .append(record.path("outcome").asText());
        if (record.path("times").asInt() > 1) {
            line.append(" ×").append(record.path("times").asInt());
        }
        String before = record.path("before").asText();
        String after = record.path("after").asText();
        if (!before.isEmpty() || !after.isEmpty()) {
            line.append("  ").append(before).append(" → ").append(after);
        }
        String comment = record.path("comment").asText();
        return line.append(comment.isEmpty() ? "" : "  \"" + comment + '"').toString();
    }
}
