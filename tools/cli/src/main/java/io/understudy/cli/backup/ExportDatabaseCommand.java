package io.understudy.cli.backup;

import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.RestorePlan;
import io.understudy.backup.archive.Store;
import io.understudy.backup.restore.RestoreSource;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.database.DatabaseDumper;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.group.InstanceConfiguration;
import io.understudy.os.files.DurableFile;
import io.understudy.storage.directory.RestoredDirectory;
import io.understudy.storage.postgresql.tools.DatabaseLogin;
import io.understudy.storage.postgresql.tools.DumpFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy backup export}: dumps one database, directory or file of an archive. */
@Command(name = "export")
public final class ExportDatabaseCommand extends DatabaseCommand {

    @Option(
            names = {"-o", "--output"},
            required = true,
            paramLabel = "FILE",
            descriptionKey = "sql.option.output")
    private Path output;

    @Option(names = "--format", paramLabel = "FORMAT", descriptionKey = "sql.option.format")
    private DumpFormat format = DumpFormat.PLAIN;

    public ExportDatabaseCommand(Console console) {
        super(console);
    }

    @Override
    void use(RestoreSource reader, RestorePlan plan, Store store)
            throws IOException, InterruptedException {
        InstanceConfiguration instance = plan.instanceOf(store);
        Optional<DatabaseConfiguration> replicated = store.asReplicated(instance);
        if (replicated.flatMap(DatabaseConfiguration::adoption).isPresent()) {
            throw console.failure(ExitCode.FAILED, "archive.use-restore-database", store);
        } else if (replicated.isPresent()) {
            serve(
                    reader,
                    plan,
                    store,
                    0,
                    (database, login) ->
                            new DatabaseDumper(console)
                                    .dump(
                                            new DatabaseLogin(
                                                    "127.0.0.1",
                                                    login.port(),
                                                    store.name(),
                                                    login.user(),
                                                    login.password()),
                                            output,
                                            format));
        } else if (Files.exists(output)) {
            throw console.failure(ExitCode.FAILED, "support.there", output);
        } else {
            reader.readOnly(
                    store,
                    new ArchiveReader.Visitor() {
                        @Override
                        public void store(Store found, InputStream content) throws IOException {
                            if (pathIn(store).isPresent()) {
                                extract(content, store);
                            } else {
                                write(content, store.asDirectory(instance).isPresent());
                            }
                        }
                    });
        }
        console.say(
                "archive.exported", pathIn(store).map(Path::toString).orElse(store.name()), output);
    }

    private void extract(InputStream content, Store store) throws IOException {
        Path path = pathIn(store).orElseThrow();
        try (RestoredDirectory directory =
                new RestoredDirectory(output.toAbsolutePath(), Clock.systemUTC())) {
            if (!directory.extract(content, path)) {
                throw console.failure(ExitCode.FAILED, "archive.no-path", path, store);
            }
        }
    }

    private void write(InputStream content, boolean isDirectory) throws IOException {
        Path target = output.toAbsolutePath();
        if (isDirectory) {
            try (RestoredDirectory directory = new RestoredDirectory(target, Clock.systemUTC())) {
                directory.unpack(content);
                directory.install();
            }
            return;
        }
        Path partial = Files.createTempFile(target.getParent(), ".understudy-dump-", ".part");
        try (OutputStream out = Files.newOutputStream(partial)) {
            content.transferTo(out);
            DurableFile.syncFileSystem(partial);
            DurableFile.rename(partial, target);
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
