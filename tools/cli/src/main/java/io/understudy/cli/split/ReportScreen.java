package io.understudy.cli.split;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.core.view.SplitReport;
import io.understudy.core.view.SplitReport.SplitDatabase;
import io.understudy.core.view.SplitReport.SplitOutcome;
import io.understudy.core.view.SplitReport.SplitTable;
import io.understudy.text.SingleLine;

/** Prints a comparison. Names and rows are escaped, since they may contain control characters. */
record ReportScreen(Console console, SplitReport report) {

    void print() {
        if (report.databases().isEmpty()) {
            console.say("split.nothing");
        }
        for (SplitDatabase database : report.databases()) {
            console.say(
                    "split.outcome." + database.outcome(),
                    database.instance() + "/" + database.database(),
                    SingleLine.of(String.valueOf(database.problem())),
                    database.tables().size());
            for (SplitTable table : database.tables()) {
                console.say(
                        "split.table",
                        SingleLine.escaped(table.name()),
                        table.onlyLoser(),
                        table.changed(),
                        table.onlyWinner());
                table.sample()
                        .forEach(line -> console.out().println("    " + SingleLine.escaped(line)));
            }
        }
    }

    void requireComplete() {
        if (report.databases().stream().anyMatch(one -> one.outcome() == SplitOutcome.FAILED)) {
            throw console.failure(ExitCode.FAILED, "split.incomplete");
        }
    }
}
