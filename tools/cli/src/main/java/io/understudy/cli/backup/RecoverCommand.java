package io.understudy.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.backup.archive.Store;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.text.CommandTexts;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy backup restore}: restores a database beside the live one. */
@Command(name = "recover")
public final class RecoverCommand extends RemoteCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "DATABASE",
            descriptionKey = "archive.option.live-database")
    private String database;

    @Option(names = "--to-time", paramLabel = "TIME", descriptionKey = "archive.option.time")
    private String time;

    @Option(
            names = {"--from", "--archive"},
            paramLabel = "ID",
            descriptionKey = "archive.option.as-is")
    private String archive;

    @Option(
            names = "--passphrase-file",
            paramLabel = "FILE",
            descriptionKey = "archive.option.passphrase")
    private Path passphraseFile;

    public RecoverCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        Map<String, Object> request = new HashMap<>();
        request.put("database", database);
        request.put(
                "time",
                ClusterBackupCommands.time(console, time).map(Instant::toString).orElse(time));
        request.put("archive", archive);
        request.put(
                "passphrase",
                passphraseFile == null
                        ? null
                        : ClusterBackupCommands.passphrase(console, passphraseFile).reveal());
        request.values().removeIf(Objects::isNull);
        NodeClient client = node.client(console);
        String id =
                ClusterBackupCommands.run(console, client, "/restores", request)
                        .path("id")
                        .asText();
        JsonNode restored = find(console, client, one -> one.path("id").asText().equals(id));
        tell(restored, () -> console.out().println(describe(console.messages(), restored)));
        return ExitCode.DONE;
    }

    static String describe(CommandTexts texts, JsonNode restored) {
        return texts.text(
                "archive.recovered",
                name(restored),
                restored.path("time").asText(),
                restored.path("node").asText(),
                restored.path("command").asText());
    }

    static String name(JsonNode restored) {
        return restored.path("instance").asText() + "/" + restored.path("name").asText();
    }

    /** Returns the restored database that a user names; null stands for the only one. */
    static JsonNode named(Console console, NodeClient client, String database) {
        return find(
                console,
                client,
                one ->
                        database == null
                                || new Store(
                                                one.path("instance").asText(),
                                                one.path("name").asText())
                                        .isNamed(database));
    }

    private static JsonNode find(Console console, NodeClient client, Predicate<JsonNode> meant) {
        List<JsonNode> all = new ArrayList<>();
        client.waiting(ClusterBackupCommands.START_LIMIT)
                .get(ClusterBackupCommands.PATH + "/activity")
                .path("restored")
                .forEach(all::add);
        List<JsonNode> found = all.stream().filter(meant).toList();
        if (found.size() != 1) {
            throw console.failure(
                    ExitCode.FAILED,
                    "archive.which-restored",
                    all.isEmpty()
                            ? "-"
                            : all.stream()
                                    .map(RecoverCommand::name)
                                    .collect(Collectors.joining(", ")));
        }
        return found.get(0);
    }
}
