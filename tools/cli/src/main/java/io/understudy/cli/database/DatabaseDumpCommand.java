package io.understudy.cli.database;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.storage.postgresql.tools.DatabaseLogin;
import io.understudy.storage.postgresql.tools.DumpFormat;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy db dump}: writes a consistent dump of a database in PostgreSQL's format. */
@Command(name = "dump")
public final class DatabaseDumpCommand extends RemoteCommand {

    @Parameters(arity = "0..1", paramLabel = "DATABASE", descriptionKey = "sql.option.database")
    private String database;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            descriptionKey = "sql.option.output")
    private Path output;

    @Option(names = "--format", paramLabel = "FORMAT", descriptionKey = "sql.option.format")
    private DumpFormat format = DumpFormat.PLAIN;

    public DatabaseDumpCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        if (output == null && node.json()) {
            throw console.failure(ExitCode.USAGE, "sql.json-needs-output");
        }
        DatabaseLogin login = new DatabaseLocator(console, node).locate(database);
        DatabaseDumper dumper = new DatabaseDumper(console);
        if (output == null) {
            dumper.dumpToStandardOutput(login, format);
            return ExitCode.DONE;
        }
        dumper.dump(login, output, format);
        tell(
                NodeClient.JSON
                        .createObjectNode()
                        .put("database", login.database())
                        .put("file", output.toString()),
                () -> console.say("sql.dumped", login.database(), output));
        return ExitCode.DONE;
    }
}
