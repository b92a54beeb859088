package io.understudy.cli.backup;

import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.Passphrase;
import io.understudy.cli.Console;
import io.understudy.cli.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** An archive and its passphrase. */
final class ArchiveOptions {

    @Parameters(index = "0", paramLabel = "FILE", descriptionKey = "archive.option.file")
    private Path file;

    @Option(
            names = "--passphrase-file",
            required = true,
            paramLabel = "FILE",
            descriptionKey = "archive.option.passphrase")
    private Path passphraseFile;

    Path file() {
        return file.toAbsolutePath().normalize();
    }

    Passphrase passphrase(Console console) {
        return ClusterBackupCommands.passphrase(console, passphraseFile);
    }

    ArchiveReader open(Console console) throws IOException {
        Passphrase passphrase = passphrase(console);
        return new ArchiveReader(Files.newInputStream(file()), passphrase);
    }

    Failure failure(Console console, IOException cause) {
        return ClusterBackupCommands.failure(console, file(), cause);
    }
}
