package io.understudy.node.service;

import io.understudy.text.ShellWord;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites a cron table so that each command runs in the instance's control group, and only while
 * its gate is open. Entering the group needs root, so the table calls a script that does that and
 * then becomes the job's user. The user's variables apply only after that.
 *
 * @param table for /etc/cron.d
 * @param script takes the number of a job
 */
record CronCopy(String table, String script) {

    private static final Pattern VARIABLE =
            Pattern.compile("[\"']?([A-Za-z_]\\w*)[\"']?\\s*=\\s*(.*?)\\s*");
    private static final Pattern JOB = Pattern.compile("(@\\w+|(?:\\S+\\s+){4}\\S+)\\s+(.*)");

    /** The command, and what follows the first percent sign: cron passes that as input. */
    private static final Pattern COMMAND = Pattern.compile("((?:[^%\\\\]++|\\\\.?)*+)(.*)");

    /** The variables that cron itself reads. */
    private static final Pattern FOR_CRON =
            Pattern.compile(
                    "(MAILTO|MAILFROM|CRON_TZ|RANDOM_DELAY|CONTENT_TYPE|CONTENT_TRANSFER_ENCODING)=(\\w[\\w.@,+/=; -]*)?");

    /**
     * @param owner the user of a crontab; empty if each line names one
     * @param prelude the first lines of the script, which enter the group and test the gate
     * @param scriptPath where the script will be
     */
    static CronCopy of(
            List<String> lines, Optional<String> owner, String prelude, Path scriptPath) {
        StringBuilder table = new StringBuilder();
        StringBuilder cases = new StringBuilder();
        StringBuilder variables = new StringBuilder("export SHELL=/bin/sh; ");
        boolean hasRecipient = false;
        int number = 0;
        for (String line : lines) {
            Matcher variable = VARIABLE.matcher(line);
            Matcher job = JOB.matcher(line);
            if (variable.matches()) {
                String value = variable.group(2).replaceFirst("^([\"'])(.*)\\1$", "$2");
                variables.append(
                        "export %s=%s; ".formatted(variable.group(1), ShellWord.of(value)));
                if (FOR_CRON.matcher(variable.group(1) + "=" + value).matches()) {
                    table.append(variable.group(1)).append("=\"").append(value).append("\"\n");
                    hasRecipient |= variable.group(1).equals("MAILTO");
                }
            } else if (job.matches() && job.group(1).matches("[\\w@*/,~\\s-]+")) {
                String[] userAndCommand =
                        owner.map(user -> new String[] {user, job.group(2)})
                                .orElseGet(() -> job.group(2).split("\\s+", 2));
                Matcher command =
                        COMMAND.matcher(userAndCommand.length > 1 ? userAndCommand[1] : "");
                if (command.matches()) {
                    number++;
                    if (!hasRecipient) {
                        table.append("MAILTO=").append(userAndCommand[0]).append('\n');
                    }
                    table.append(
                            job.group(1)
                                    + " root /bin/sh "
                                    + scriptPath
                                    + " "
                                    + number
                                    + command.group(2)
                                    + "\n");
                    String run =
                            variables
                                    + "cd \"$HOME\" 2>/dev/null; exec \"$SHELL\" -c "
                                    + ShellWord.quoted(command.group(1).replace("\\%", "%"));
                    cases.append(
                            number
                                    + ") UNDERSTUDY_JOB="
                                    + ShellWord.quoted(run)
                                    + " exec /sbin/runuser -u "
                                    + ShellWord.of(userAndCommand[0])
                                    + " -- /bin/sh -c 'eval \"unset UNDERSTUDY_JOB; $UNDERSTUDY_JOB\"' ;;\n");
                }
            }
        }
        return new CronCopy(table.toString(), prelude + "case $1 in\n" + cases + "esac\n");
    }
}
