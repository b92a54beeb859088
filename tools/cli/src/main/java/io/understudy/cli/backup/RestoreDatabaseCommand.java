package io.understudy.cli.backup;

import io.understudy.cli.Console;
import io.understudy.cli.database.DatabaseLogin;
import io.understudy.text.ShellWord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy cluster-backup restore-database}: serves one database until Ctrl-C. */
@Command(name = "restore-database")
final class RestoreDatabaseCommand extends DatabaseCommand {

    @Option(names = "--port", paramLabel = "PORT", descriptionKey = "archive.option.port")
    private int port;

    RestoreDatabaseCommand(Console console) {
        super(console);
    }

    @Override
    int port() {
        return port;
    }

    @Override
    void use(TemporaryDatabase server, DatabaseLogin login) throws InterruptedException {
        console.say(
                "archive.serving",
                "PGPASSWORD=$(cat %s) psql -h %s -p %s -U %s %s"
                        .formatted(
                                ShellWord.of(server.passwordFile()),
                                login.host(),
                                login.port(),
                                login.user(),
                                login.database()));
        server.awaitEnd();
    }
}
