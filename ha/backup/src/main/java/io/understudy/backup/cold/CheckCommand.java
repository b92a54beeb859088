package io.understudy.backup.cold;

import io.understudy.core.config.database.ColdDatabase;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.storage.snapshot.Access;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;

/**
 * Runs an operator's command that looks at a database which was loaded and is not live. It finds
 * the database where services of the node find theirs: in {@code UNDERSTUDY_DATABASE_1_HOST},
 * {@code _PORT}, {@code _NAME}, {@code _USER} and {@code _PASSWORD_FILE}.
 */
final class CheckCommand {

    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final int MOST_SHOWN = 300;

    /** Runs it, if there is one; anything but exit code 0 is a refusal. */
    void run(ColdDatabase database, String name, Access access)
            throws IOException, InterruptedException, BackupRefusedException {
        if (database.check().isEmpty()) {
            return;
        }
        Command command = Command.of(database.check());
        String prefix = "UNDERSTUDY_DATABASE_1_";
        command.environment().put(prefix + "HOST", access.host());
        command.environment().put(prefix + "PORT", Integer.toString(access.port()));
        command.environment().put(prefix + "NAME", name);
        command.environment().put(prefix + "USER", access.user());
        database.passwordFile()
                .ifPresent(f -> command.environment().put(prefix + "PASSWORD_FILE", f));
        String shown = String.join(" ", database.check());
        CommandResult result = command.run(LIMIT);
        if (result.timedOut()) {
            throw refused(
                    Phrase.of("heard.copy-check-late", database.name(), shown, LIMIT.toMinutes()));
        }
        if (!result.succeeded()) {
            throw refused(
                    Phrase.of(
                            "heard.copy-check-failed",
                            database.name(),
                            shown,
                            result.status(),
                            last(result.output())));
        }
    }

    private static BackupRefusedException refused(Phrase how) {
        return new BackupRefusedException(how, Phrase.of("heard.do-check"));
    }

    private static String last(String output) {
        String all = output.strip();
        return all.substring(Math.max(0, all.length() - MOST_SHOWN));
    }
}
