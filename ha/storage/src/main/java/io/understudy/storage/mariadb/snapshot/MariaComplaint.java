package io.understudy.storage.mariadb.snapshot;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The reason in what a client program of MariaDB wrote before it ended. Around it are warnings, and
 * with older programs the command that failed, which is data of the database.
 *
 * @param code of the server's or the client library's error, or 0
 * @param said what it means, one line
 */
record MariaComplaint(int code, String said) {

    private static final String PROGRAM = "^(?:[\\w./-]*/)?(?:mariadb|mysql)[\\w-]*: ";

    /** As programs write errors; the first that is found counts. */
    private static final List<Pattern> ERRORS =
            List.of(
                    Pattern.compile("^ERROR (?<code>\\d+) \\([^)]*\\)[^:]*: (?<said>.*)$"),
                    Pattern.compile(PROGRAM + "(?:Got error|Error):? (?<code>\\d+):? (?<said>.*)$"),
                    Pattern.compile(PROGRAM + "(?<said>.*) \\((?<code>\\d+)\\)$"));

    /** Without a code, as about an option that a program does not know. */
    private static final Pattern OTHER =
            Pattern.compile(PROGRAM + "(?!Deprecated program name|\\[Warning\\])(.*)$");

    /** Finds the reason; the last one, as programs end with it. */
    static MariaComplaint in(String written) {
        List<String> lines = written.lines().map(String::strip).toList();
        for (Pattern error : ERRORS) {
            for (int at = lines.size() - 1; at >= 0; at--) {
                Matcher found = error.matcher(lines.get(at));
                if (found.matches()) {
                    return new MariaComplaint(
                            Integer.parseInt(found.group("code")), found.group("said"));
                }
            }
        }
        for (int at = lines.size() - 1; at >= 0; at--) {
            Matcher found = OTHER.matcher(lines.get(at));
            if (found.matches()) {
                return new MariaComplaint(0, found.group(1));
            }
        }
        return new MariaComplaint(
                0, lines.size() == 1 ? lines.get(0) : "it ended without giving a reason");
    }
}
