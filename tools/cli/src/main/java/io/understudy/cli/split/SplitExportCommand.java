package io.understudy.cli.split;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import io.understudy.core.view.SplitReport;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy instance split export}: saves every differing row in a ZIP archive. */
@Command(name = "export")
final class SplitExportCommand extends RemoteCommand {

    @Parameters(index = "0", paramLabel = "ID", descriptionKey = "split.id")
    private String id;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            descriptionKey = "split.output")
    private Path output;

    SplitExportCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() {
        Path file =
                (output != null
                                ? output
                                : Path.of("understudy-split-" + RestPath.encoded(id) + ".zip"))
                        .toAbsolutePath();
        if (Files.exists(file)) {
            throw console.failure(ExitCode.FAILED, "support.there", file);
        }
        NodeClient client = node.client(console).waiting(SplitCommands.LIMIT);
        JsonNode report;
        try {
            report = save(client, file);
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "support.unwritten", file, e);
        }
        ReportScreen screen = new ReportScreen(console, client.as(report, SplitReport.class));
        tell(
                report,
                () -> {
                    screen.print();
                    console.say("split.exported", file);
                });
        screen.requireComplete();
        return ExitCode.DONE;
    }

    /** The file gets its name only when it is whole and on disk. Only its owner can read it. */
    private JsonNode save(NodeClient client, Path file) throws IOException {
        Path partial = Files.createTempFile(file.getParent(), "understudy-split-", ".part");
        try {
            client.download(SplitCommands.path(id) + "/export", "application/zip", partial);
            JsonNode report = readReport(partial);
            try (FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            Files.move(partial, file);
            return report;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private JsonNode readReport(Path archive) {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            ZipEntry entry = zip.getEntry(SplitReport.FILE);
            if (entry == null) {
                throw new ZipException("no " + SplitReport.FILE);
            }
            return NodeClient.JSON.readTree(zip.getInputStream(entry));
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "split.cut", e.getMessage());
        }
    }
}
