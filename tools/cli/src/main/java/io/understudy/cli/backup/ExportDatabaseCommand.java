package io.understudy.cli.backup;

import io.understudy.cli.Console;
import io.understudy.cli.database.DatabaseDumper;
import io.understudy.storage.postgresql.tools.DatabaseLogin;
import io.understudy.storage.postgresql.tools.DumpFormat;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy cluster-backup export}: dumps one database of an archive. */
@Command(name = "export")
final class ExportDatabaseCommand extends DatabaseCommand {

    @Option(
            names = {"-o", "--output"},
            required = true,
            paramLabel = "FILE",
            descriptionKey = "sql.option.output")
    private Path output;

    @Option(names = "--format", paramLabel = "FORMAT", descriptionKey = "sql.option.format")
    private DumpFormat format = DumpFormat.PLAIN;

    ExportDatabaseCommand(Console console) {
        super(console);
    }

    @Override
    int port() {
        return 0;
    }

    @Override
    void use(TemporaryDatabase server, DatabaseLogin login) {
        new DatabaseDumper(console).dump(login, output, format);
        console.say("archive.exported", login.database(), output);
    }
}
