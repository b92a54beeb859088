package io.understudy.cli.freeradius;

import io.understudy.cli.Console;
import io.understudy.cli.text.Columns;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Rows that behave differently after the import, or are converted by it, grouped by reason. */
final class Findings {

    /** Further rows are counted but not listed. */
    private static final int MAX_LISTED = 2_000_000;

    /** The effect of a finding on logins, in the order of the report. */
    enum Effect {
        /** FreeRADIUS may reject logins in a way that cannot be traced to entries. */
        WIDER("migrate.wider", true),
        GAIN("migrate.gain", true),
        /** A gain that every site has, or that a setting prevents. */
        REVIEW("migrate.gain", false),
        LOSS("migrate.loss", true),
        CHANGED("migrate.different", true),
        NOTE("migrate.note", false),
        SAME("migrate.converted", false);

        private final String label;
        private final boolean different;

        Effect(String label, boolean different) {
            this.label = label;
            this.different = different;
        }
    }

    /**
     * A row of the source.
     *
     * @param source the table and ID, or the file and line
     * @param subject its user, group or client; never a secret
     */
    record SourceRow(String source, String subject) {}

    /**
     * A reason with the rows that it applies to.
     *
     * @param different whether the import needs {@code --accept-differences}
     */
    record Finding(
            String code, boolean different, Effect effect, String reason, List<SourceRow> rows) {}

    private final Console console;
    private final Map<String, Finding> byReason = new LinkedHashMap<>();
    private final Set<String> reportedOnce = new HashSet<>();
    private int differences;
    private int conversions;
    private int notes;

    Findings(Console console) {
        this.console = console;
    }

    /** Records a row; the reason is the text {@code migrate.why.CODE}. */
    void add(Effect effect, String source, String subject, String code, Object... arguments) {
        int earlier =
                effect.different ? differences++ : effect == Effect.SAME ? conversions++ : notes++;
        if (earlier < MAX_LISTED || effect == Effect.WIDER) {
            byReason.computeIfAbsent(
                            reason(code, arguments),
                            reason ->
                                    new Finding(
                                            code,
                                            effect.different,
                                            effect,
                                            reason,
                                            new ArrayList<>()))
                    .rows()
                    .add(new SourceRow(source, subject));
        }
    }

    /** Records only the first row with this reason, as an example. */
    void addOnce(Effect effect, String source, String subject, String code) {
        if (reportedOnce.add(code)) {
            add(effect, source, subject, code);
        }
    }

    /** Returns the text {@code migrate.why.CODE}. */
    String reason(String code, Object... arguments) {
        return console.messages().text("migrate.why." + code, arguments);
    }

    int differences() {
        return differences;
    }

    /** Returns whether the import needs {@code --accept-wider-access}. */
    boolean mayWidenAccess() {
        return byReason.values().stream().anyMatch(finding -> finding.effect() == Effect.WIDER);
    }

    /** Returns the findings, gains of access first. */
    List<Finding> all() {
        return byReason.values().stream().sorted(Comparator.comparing(Finding::effect)).toList();
    }

    void print() {
        for (Finding finding : all()) {
            console.say(finding.effect().label, Columns.printable(finding.reason()));
            for (SourceRow row : finding.rows()) {
                console.out()
                        .println(Columns.printable("  " + row.source() + "  " + row.subject()));
            }
            console.out().println();
        }
        console.say("migrate.findings", differences, conversions);
    }
}
