package io.understudy.cli.split;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.act.OperatorConsent;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.show.Bytes;
import io.understudy.core.view.SplitReport;
import io.understudy.core.view.SplitsView;
import io.understudy.core.view.SplitsView.SplitCopy;
import io.understudy.core.view.SplitsView.SplitSummary;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy instance split}: the data of the node that lost a split. */
@Command(synopsisSubcommandLabel = "COMMAND")
public final class SplitCommands extends CommandGroup {

    private static final String PATH = "/api/v1/splits";

    /** A comparison reads every table on both nodes. */
    private static final Duration LIMIT = Duration.ofHours(1);

    private final Console console;

    public SplitCommands(Console console) {
        this.console = console;
    }

    @Command
    int list(@Mixin NodeOptions node) {
        NodeClient client = node.client(console);
        JsonNode answer = client.get(PATH);
        node.tell(console, answer, () -> print(client.as(answer, SplitsView.class)));
        return ExitCode.DONE;
    }

    private void print(SplitsView view) {
        for (SplitSummary split : view.splits()) {
            console.say(
                    "split.summary",
                    split.id(),
                    split.partedAt(),
                    split.settledAt(),
                    split.winner(),
                    split.loser());
            for (SplitCopy copy : split.copies()) {
                console.say(
                        "split.copy." + copy.state(),
                        copy.instance() + "/" + copy.database(),
                        Bytes.show(copy.bytes()),
                        String.valueOf(copy.path()));
            }
            console.say("split.hint", split.id());
        }
        view.unanswered().forEach(silent -> console.say("set-aside.unanswered", silent));
        if (view.splits().isEmpty()) {
            console.say("split.none");
        }
    }

    @Command
    int show(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "ID", descriptionKey = "split.id") String id) {
        NodeClient client = node.client(console).waiting(LIMIT);
        JsonNode answer = client.get(path(id));
        ReportScreen screen = new ReportScreen(console, client.as(answer, SplitReport.class));
        node.tell(console, answer, screen::print);
        screen.requireComplete();
        return ExitCode.DONE;
    }

    @Command
    int export(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "ID", descriptionKey = "split.id") String id,
            @Option(
                            names = {"-o", "--output"},
                            paramLabel = "FILE",
                            descriptionKey = "split.output")
                    Path output) {
        Path file =
                (output != null
                                ? output
                                : Path.of("understudy-split-" + RestPath.encoded(id) + ".zip"))
                        .toAbsolutePath();
        if (Files.exists(file)) {
            throw console.failure(ExitCode.FAILED, "support.there", file);
        }
        NodeClient client = node.client(console).waiting(LIMIT);
        JsonNode report;
        try {
            report = save(client, id, file);
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "support.unwritten", file, e);
        }
        ReportScreen screen = new ReportScreen(console, client.as(report, SplitReport.class));
        node.tell(
                console,
                report,
                () -> {
                    screen.print();
                    console.say("split.exported", file);
                });
        screen.requireComplete();
        return ExitCode.DONE;
    }

    /** The file gets its name only when it is whole and on disk. Only its owner can read it. */
    private JsonNode save(NodeClient client, String id, Path file) throws IOException {
        Path partial = Files.createTempFile(file.getParent(), "understudy-split-", ".part");
        try {
            client.download(path(id) + "/export", "application/zip", partial);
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

    @Command
    int drop(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "ID", descriptionKey = "split.id") String id,
            @Option(names = "--yes") boolean yes) {
        new OperatorConsent(console).require(yes, "split");
        JsonNode answer = node.client(console).waiting(LIMIT).delete(path(id));
        node.tell(console, answer, () -> console.say("split.dropped", id));
        return ExitCode.DONE;
    }

    private static String path(String id) {
        return PATH + "/" + RestPath.encoded(id);
    }
}
