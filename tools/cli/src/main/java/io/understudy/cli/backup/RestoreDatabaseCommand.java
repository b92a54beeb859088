package io.understudy.cli.backup;

import io.understudy.cli.Console;
import io.understudy.storage.postgresql.tools.ClientTools;
import io.understudy.storage.postgresql.tools.DatabaseLogin;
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
        console.say("archive.serving", ClientTools.connectCommand(login, server.passwordFile()));
        server.awaitEnd();
    }
}
