package io.understudy.cli.licences;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.NodeOptions;
import io.understudy.cli.remote.RestPath;
import io.understudy.os.files.DurableFile;
import io.understudy.text.TextDecoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy licences codes}: the issuer's authorisation codes. Codes are read from a file,
 * because other users can see a command's arguments.
 */
@Command(synopsisSubcommandLabel = "COMMAND")
final class CodeCommands extends CommandGroup {

    private static final String CODES = LicenceFiles.API + "codes";
    private static final String DIRECTORY = "licences.option.directory";
    private static final int MAX_ROWS = 500;

    private final Console console;
    private final LicenceFiles files;
    private final LicenceScreen screen;

    /** The options that select codes. */
    static final class Filter {

        @Option(names = "--find", paramLabel = "TEXT", descriptionKey = "licences.option.find")
        private String text = "";

        @Option(names = "--state", paramLabel = "STATE", descriptionKey = "licences.option.state")
        private String state = "";

        String query() {
            return "?text=%s&state=%s"
                    .formatted(
                            RestPath.encoded(text),
                            RestPath.encoded(state.toUpperCase(Locale.ROOT)));
        }
    }

    CodeCommands(Console console) {
        this.console = console;
        files = new LicenceFiles(console);
        screen = new LicenceScreen(console);
    }

    @Command
    int create(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "PRODUCT", descriptionKey = "licences.option.product")
                    String product,
            @Option(names = "--quantity", paramLabel = "N", required = true) int quantity,
            @Option(names = "--months", paramLabel = "N") Integer months,
            @Option(names = "--renewal") boolean renewal,
            @Option(names = "--count", paramLabel = "N") Integer count,
            @Option(names = "--note", paramLabel = "TEXT", descriptionKey = "licences.option.note")
                    String note) {
        ObjectNode request =
                NodeClient.JSON
                        .createObjectNode()
                        .put("product", product)
                        .put("quantity", quantity)
                        .put("months", months)
                        .put("codes", count)
                        .put("note", note);
        if (renewal) {
            request.put("renewal", true);
        }
        JsonNode created = node.client(console).post(CODES, request);
        node.tell(
                console,
                created,
                () -> screen.table(created, "id", "code", "product", "quantity", "months"));
        return ExitCode.DONE;
    }

    @Command
    int list(
            @Mixin NodeOptions node,
            @Mixin Filter filter,
            @Option(
                            names = "--limit",
                            paramLabel = "N",
                            defaultValue = "100",
                            descriptionKey = "aaa.option.limit")
                    int limit) {
        if (limit < 1 || limit > MAX_ROWS) {
            throw console.failure(ExitCode.USAGE, "aaa.limit", MAX_ROWS);
        }
        JsonNode page = node.client(console).get(CODES + filter.query() + "&limit=" + limit);
        node.tell(
                console,
                page,
                () -> {
                    screen.table(
                            page.path("codes"),
                            "id",
                            "code",
                            "product",
                            "quantity",
                            "months",
                            "state",
                            "licence",
                            "endUser",
                            "note",
                            "renewal");
                    if (!page.path("next").asText().isEmpty()) {
                        console.say("aaa.more", limit);
                    }
                });
        return ExitCode.DONE;
    }

    @Command
    int export(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "FILE", descriptionKey = "licences.option.csv") Path file,
            @Mixin Filter filter) {
        NodeClient client = node.client(console);
        Path target = file.toAbsolutePath();
        try {
            // A temporary file is private to its owner.
            Path partial = Files.createTempFile(target.getParent(), "understudy-codes-", ".part");
            try {
                client.download(CODES + "/table" + filter.query(), "text/csv", partial);
                DurableFile.rename(partial, target);
            } finally {
                Files.deleteIfExists(partial);
            }
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "licences.unwritable", file, e);
        }
        node.tell(
                console,
                NodeClient.JSON.createObjectNode().put("file", target.toString()),
                () -> console.say("licences.exported", file));
        return ExitCode.DONE;
    }

    @Command
    int revoke(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "ID", descriptionKey = "licences.option.id") long id) {
        JsonNode revoked = node.client(console).delete(CODES + "/" + id);
        node.tell(
                console,
                revoked,
                () -> console.say("licences.revoked", revoked.path("code").asText()));
        return ExitCode.DONE;
    }

    @Command
    int redeem(
            @Mixin NodeOptions node,
            @Parameters(
                            index = "0",
                            paramLabel = "HOSTFILE",
                            descriptionKey = "licences.option.host-file")
                    Path hostFile,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "CODES",
                            descriptionKey = "licences.option.codes")
                    Path codes,
            @Option(
                            names = "--encoding",
                            paramLabel = "NAME",
                            descriptionKey = "licences.option.encoding")
                    String encoding,
            @Option(
                            names = "--directory",
                            paramLabel = "DIR",
                            defaultValue = ".",
                            descriptionKey = DIRECTORY)
                    Path directory) {
        files.requireWritable(directory);
        byte[] host = files.read(hostFile);
        ObjectNode request =
                NodeClient.JSON.createObjectNode().put("hostFile", TextDecoder.lenient(host));
        if (codes != null) {
            request.put("spreadsheet", Base64.getEncoder().encodeToString(files.read(codes)));
        }
        if (encoding != null) {
            request.put("encoding", encoding);
        }
        JsonNode issued;
        try {
            issued = node.client(console).post(CODES + "/licences", request);
        } catch (Failure e) {
            throw e.getMessage().endsWith("[ENCODING_MISMATCH]")
                    ? console.failure(
                            ExitCode.FAILED,
                            "licences.other-encoding",
                            codes,
                            Objects.requireNonNullElse(encoding, "UTF-8"))
                    : e;
        }
        save(node, issued, issued, directory);
        return ExitCode.DONE;
    }

    @Command
    int download(
            @Mixin NodeOptions node,
            @Parameters(paramLabel = "LICENCE", descriptionKey = "licences.option.licence")
                    String licence,
            @Option(
                            names = "--directory",
                            paramLabel = "DIR",
                            defaultValue = ".",
                            descriptionKey = DIRECTORY)
                    Path directory) {
        files.requireWritable(directory);
        JsonNode issued =
                node.client(console).get(CODES + "/licences/" + RestPath.encoded(licence));
        save(node, issued, List.of(issued), directory);
        return ExitCode.DONE;
    }

    @Command
    int mail(
            @Mixin NodeOptions node,
            @Parameters(
                            index = "0",
                            paramLabel = "LICENCE",
                            descriptionKey = "licences.option.licence")
                    String licence,
            @Parameters(
                            index = "1",
                            paramLabel = "ADDRESS",
                            descriptionKey = "licences.option.recipient")
                    String address) {
        JsonNode sent =
                node.client(console)
                        .post(
                                CODES + "/licences/" + RestPath.encoded(licence) + "/mail",
                                NodeClient.JSON.createObjectNode().put("to", address));
        node.tell(console, sent, () -> console.say("licences.mailed", licence, address));
        return ExitCode.DONE;
    }

    private void save(
            NodeOptions node, JsonNode answer, Iterable<JsonNode> licences, Path directory) {
        for (JsonNode licence : licences) {
            Path saved = files.save(licence.path("file"), directory);
            if (!node.json()) {
                screen.licence(licence, saved);
            }
        }
        node.tell(console, answer, () -> {});
    }
}
