package io.understudy.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.BackupException;
import io.understudy.backup.archive.BackupManifest;
import io.understudy.backup.archive.Passphrase;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.show.Bytes;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy backup create}: has a node write an archive, and moves it here. */
@Command(name = "create")
public final class CreateBackupCommand extends RemoteCommand {

    private static final String ARCHIVES = ClusterBackupCommands.PATH + "/archives";

    @Parameters(index = "0", paramLabel = "FILE", descriptionKey = "archive.option.file")
    private Path target;

    @Option(
            names = "--passphrase-file",
            required = true,
            paramLabel = "FILE",
            descriptionKey = "archive.option.passphrase")
    private Path passphraseFile;

    public CreateBackupCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        Path file = target.toAbsolutePath().normalize();
        Passphrase passphrase = ClusterBackupCommands.passphrase(console, passphraseFile);
        passphrase
                .problem()
                .ifPresent(
                        problem -> {
                            throw new Failure(
                                    ExitCode.FAILED, problem.in(console.messages().locale()), "");
                        });
        if (Files.exists(file)) {
            throw console.failure(ExitCode.FAILED, "support.there", file);
        }
        try {
            Path partial = Files.createTempFile(file.getParent(), ".understudy-", ".part");
            try {
                create(passphrase, partial, file);
            } finally {
                Files.deleteIfExists(partial);
            }
        } catch (IOException e) {
            throw ClusterBackupCommands.failure(console, file, e);
        }
        return ExitCode.DONE;
    }

    private void create(Passphrase passphrase, Path partial, Path file)
            throws IOException, InterruptedException {
        NodeClient any = node.client(console);
        JsonNode begun =
                any.post(ARCHIVES, Map.of("passphrase", passphrase.reveal(), "local", true));
        NodeClient client = any.staying();
        JsonNode run =
                ClusterBackupCommands.await(console, client, begun, ClusterBackupCommands.LIMIT);
        String stored = ARCHIVES + "/" + RestPath.encoded(run.path("archive").asText());
        long usable = Files.getFileStore(partial).getUsableSpace();
        if (usable < run.path("bytes").asLong()) {
            throw BackupException.noSpace(file.getParent(), run.path("bytes").asLong(), usable);
        }
        client.download(stored, "application/octet-stream", partial);
        BackupManifest manifest = publish(passphrase, partial, file);
        client.delete(stored);
        tell(
                run,
                () -> {
                    ClusterBackupCommands.describe(console, manifest);
                    console.say("archive.created", file, Bytes.show(run.path("bytes").asLong()));
                });
    }

    /** The file gets its name only when it has been read back and is on disk. */
    private static BackupManifest publish(Passphrase passphrase, Path partial, Path file)
            throws IOException {
        try (ArchiveReader reader = new ArchiveReader(Files.newInputStream(partial), passphrase);
                FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
            reader.verify();
            channel.force(true);
            Files.move(partial, file);
            DurableFile.syncDirectory(file.getParent());
            return reader.manifest();
        }
    }
}
