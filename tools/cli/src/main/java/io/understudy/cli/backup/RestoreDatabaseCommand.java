package io.understudy.cli.backup;

import io.understudy.backup.archive.RestorePlan;
import io.understudy.backup.archive.Store;
import io.understudy.backup.restore.RestoreSource;
import io.understudy.cli.Console;
import java.io.IOException;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy backup open}: serves one database until Ctrl-C. */
@Command(name = "restore-database")
public final class RestoreDatabaseCommand extends DatabaseCommand {

    @Option(names = "--port", paramLabel = "PORT", descriptionKey = "archive.option.port")
    private int port;

    public RestoreDatabaseCommand(Console console) {
        super(console);
    }

    @Override
    void use(RestoreSource reader, RestorePlan plan, Store store)
            throws IOException, InterruptedException {
        serve(
                reader,
                plan,
                store,
                port,
                (database, login) -> {
                    console.say("archive.serving", login.command());
                    boolean ended = false;
                    while (!ended) {
                        ended = database.awaitEnd(Duration.ofHours(1));
                    }
                });
    }
}
