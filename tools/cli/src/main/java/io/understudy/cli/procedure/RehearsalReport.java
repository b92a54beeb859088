package io.understudy.cli.procedure;

import io.understudy.cli.text.Columns;
import io.understudy.cli.text.CommandTexts;
import io.understudy.cli.text.Durations;
import io.understudy.core.procedure.Rehearsal;
import io.understudy.core.procedure.Rehearsal.RehearsalResult;
import io.understudy.core.procedure.Rehearsal.RehearsedService;
import io.understudy.core.view.MoveView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a rehearsal as text, or as one HTML file for an auditor. */
record RehearsalReport(Rehearsal rehearsal, CommandTexts texts) {

    private static final String STYLE =
            "body{font:15px/1.5 system-ui,sans-serif;max-width:56rem;margin:2rem auto;padding:0 1rem}"
                    + "div{overflow-x:auto;margin:1.5rem 0}table{border-collapse:collapse;width:100%}"
                    + "th,td{border-bottom:1px solid #bbb;padding:.35rem .6rem;text-align:left;vertical-align:top}";

    /** Rows of cells. The headings are in the first row, or else in the first column. */
    private record Table(boolean headingRow, List<List<String>> rows) {}

    String line() {
        return String.join("  ", rehearsal.id(), rehearsal.instance(), mode(), verdict());
    }

    String text() {
        StringBuilder text = new StringBuilder(title() + "\n\n");
        for (Table table : tables()) {
            for (List<String> row : table.rows()) {
                StringBuilder line = new StringBuilder();
                for (int i = 0; i < row.size(); i++) {
                    int column = i;
                    int width =
                            table.rows().stream()
                                    .mapToInt(other -> Columns.width(other.get(column)))
                                    .max()
                                    .orElse(0);
                    line.append(Columns.fit(Columns.printable(row.get(i)), width + 2));
                }
                text.append(line.toString().stripTrailing()).append('\n');
            }
            text.append('\n');
        }
        return text + scope() + "\n";
    }

    String html() {
        StringBuilder page =
                new StringBuilder(
                        """
                <!DOCTYPE html>
                <html lang="%s"><head><meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <title>%2$s</title><style>%3$s</style></head>
                <body><h1>%2$s</h1>
                """
                                .formatted(escape(texts.language()), escape(title()), STYLE));
        for (Table table : tables()) {
            page.append("<div><table>\n");
            for (int row = 0; row < table.rows().size(); row++) {
                page.append("<tr>");
                List<String> cells = table.rows().get(row);
                for (int column = 0; column < cells.size(); column++) {
                    String tag = (table.headingRow() ? row : column) == 0 ? "th" : "td";
                    page.append("<%1$s>%2$s</%1$s>".formatted(tag, escape(cells.get(column))));
                }
                page.append("</tr>\n");
            }
            page.append("</table></div>\n");
        }
        return page + "<p>" + escape(scope()) + "</p></body></html>\n";
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    private String title() {
        return texts.text("rehearse.report.title", rehearsal.instance(), verdict());
    }

    private String verdict() {
        return texts.text("rehearse.report.verdict." + rehearsal.verdict());
    }

    private String mode() {
        return rehearsal.settings().mode().name().toLowerCase(Locale.ROOT);
    }

    private String scope() {
        return texts.text("rehearse.report.scope");
    }

    private List<Table> tables() {
        Optional<RehearsalResult> result = Optional.ofNullable(rehearsal.result());
        return Stream.of(
                        Optional.of(summary(result)),
                        result.map(this::services),
                        result.map(this::moves))
                .flatMap(Optional::stream)
                .filter(table -> table.rows().size() > 1)
                .toList();
    }

    private Table summary(Optional<RehearsalResult> result) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("id", rehearsal.id());
        fields.put("mode", mode());
        fields.put("by", rehearsal.by());
        fields.put("time", rehearsal.started() + result.map(one -> " - " + one.ended()).orElse(""));
        if (rehearsal.active() != null) {
            fields.put("nodes", rehearsal.active() + ", " + rehearsal.standby());
            fields.put(
                    "versions",
                    rehearsal.versions().entrySet().stream()
                            .map(one -> one.getKey() + " " + one.getValue())
                            .collect(Collectors.joining(", ")));
            fields.put("max-outage", Durations.show(rehearsal.settings().maxOutageMillis()));
        }
        result.filter(one -> !one.services().isEmpty())
                .ifPresent(
                        one -> {
                            fields.put("unprotected", Durations.show(one.unprotectedMillis()));
                            fields.put(
                                    "compared",
                                    one.compared().isEmpty()
                                            ? "-"
                                            : String.join(", ", one.compared()));
                        });
        result.map(RehearsalResult::problem)
                .ifPresent(problem -> fields.put("problem", problem.in(texts.locale())));
        return new Table(
                false,
                fields.entrySet().stream()
                        .map(
                                one ->
                                        List.of(
                                                texts.text("rehearse.report." + one.getKey()),
                                                one.getValue()))
                        .toList());
    }

    private Table services(RehearsalResult result) {
        List<List<String>> rows =
                headings(
                        "service",
                        "outage",
                        "return-outage",
                        "missing",
                        "probe",
                        "answered",
                        "unanswered");
        for (RehearsedService one : result.services()) {
            rows.add(
                    List.of(
                            one.name(),
                            Durations.show(one.outageMillis()),
                            one.returnOutageMillis() == null
                                    ? "-"
                                    : Durations.show(one.returnOutageMillis()),
                            Objects.toString(one.missingWrites(), "-"),
                            one.probe(),
                            Long.toString(one.answered()),
                            Long.toString(one.unanswered())));
        }
        return new Table(true, rows);
    }

    private Table moves(RehearsalResult result) {
        List<List<String>> rows = headings("move", "duration", "phases");
        for (MoveView move : result.moves()) {
            rows.add(
                    List.of(
                            move.from() + " -> " + move.to(),
                            Durations.show(move.totalMillis()),
                            move.phases().stream()
                                    .filter(phase -> phase.millis() != null)
                                    .sorted(Comparator.comparing(MoveView.Phase::endMillis))
                                    .map(
                                            phase ->
                                                    phase.phase()
                                                                    .toLowerCase(Locale.ROOT)
                                                                    .replace('_', '-')
                                                            + " "
                                                            + phase.millis())
                                    .collect(Collectors.joining(", "))));
        }
        return new Table(true, rows);
    }

    private List<List<String>> headings(String... keys) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(Stream.of(keys).map(key -> texts.text("rehearse.report." + key)).toList());
        return rows;
    }
}
