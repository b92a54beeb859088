package io.understudy.cli.support;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.Endpoints;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.parse.Checked;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code understudy cluster support}: what somebody who is asked for help wants to see, in one
 * archive: of the last day, and without secrets. What cannot be had is named in it and keeps
 * nothing else back.
 */
@Command(name = "support")
public final class SupportCommand extends RemoteCommand {

    private static final String API = "/api/v1/";
    private static final Duration ANSWER = Duration.ofSeconds(20);
    private static final Duration PAST = Duration.ofDays(1);
    private static final Path SYSTEM = Path.of("/etc/understudy");
    private static final int MOST_EVENTS = 1000;
    private static final Path SYSTEMD = Path.of("/run/systemd/system");
    private static final List<String> JOURNAL =
            List.of(
                    "journalctl",
                    "--unit=understudy-*",
                    "--since=-1day",
                    "--lines=20000",
                    "--no-pager",
                    "--output=short-iso");

    @Option(names = "--output", paramLabel = "FILE")
    private Path output = Path.of("understudy-support.zip");

    public SupportCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        List<Endpoints.Entry> nodes = node.entries(console).stream().distinct().toList();
        List<Path> directories = new ArrayList<>(List.of(SYSTEM));
        nodes.forEach(one -> directories.add(data(one)));
        Map<String, String> missing = new LinkedHashMap<>();
        TreeSet<String> asked = new TreeSet<>();
        TreeSet<String> others = new TreeSet<>();
        try (SupportArchive archive = new SupportArchive(output, new Redaction(directories))) {
            for (Endpoints.Entry one : nodes) {
                Share share = new Share(archive, one, missing);
                asked.add(share.states(others));
                share.logs();
            }
            journal(archive, missing);
            for (String name : archive.shortened()) {
                missing.put(name, console.messages().text("support.full"));
            }
            archive.addLast("missing.txt", String.join("\n", lines(missing)));
        } catch (FileAlreadyExistsException e) {
            throw console.failure(ExitCode.FAILED, "support.there", output);
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "support.unwritten", output, e);
        }
        others.removeAll(asked);
        console.say("support.done", output.toAbsolutePath(), String.join(", ", asked));
        lines(missing).forEach(line -> console.say("support.missing", line));
        if (!others.isEmpty()) {
            console.say("support.others", String.join(", ", others));
        }
        return ExitCode.DONE;
    }

    /** Under systemd a node and a witness write their own log there. */
    private void journal(SupportArchive archive, Map<String, String> missing)
            throws IOException, InterruptedException {
        if (!Files.isDirectory(SYSTEMD)) {
            return;
        }
        Path said = Files.createTempFile("understudy-journal", ".txt");
        try {
            ProcessBuilder journal =
                    new ProcessBuilder(JOURNAL)
                            .redirectErrorStream(true)
                            .redirectOutput(said.toFile());
            if (io.understudy.os.process.Command.of(journal).run(ANSWER).timedOut()) {
                Trouble late = new Trouble(Trouble.Kind.LATE, "");
                missing.put("journal", late.phrase().in(console.messages().locale()));
            }
            archive.add("journal.txt", said);
        } finally {
            Files.delete(said);
        }
    }

    private static Path data(Endpoints.Entry node) {
        return node.tokenFile().toAbsolutePath().getParent();
    }

    private static List<String> lines(Map<String, String> missing) {
        return missing.entrySet().stream().map(e -> e.getKey() + ": " + e.getValue()).toList();
    }

    /** The part of the archive that one node gives. */
    private final class Share {

        private final SupportArchive archive;
        private final Map<String, String> missing;
        private final NodeClient client;
        private final Path data;
        private String name;

        Share(SupportArchive archive, Endpoints.Entry one, Map<String, String> missing) {
            this.archive = archive;
            this.missing = missing;
            this.client = new NodeClient(List.of(one), console).waiting(ANSWER);
            this.data = data(one);
            this.name = String.valueOf(data.getFileName());
        }

        /** Returns the node's name, and adds those of all members to {@code members}. */
        String states(TreeSet<String> members) throws IOException {
            JsonNode cluster = ask("cluster", "cluster");
            name = cluster.path("node").asText(name);
            for (JsonNode member : cluster.path("members")) {
                if (!"WITNESS".equals(member.path("role").asText())) {
                    members.add(member.path("name").asText());
                }
            }
            keep("cluster", cluster);
            String since = Instant.now().minus(PAST).truncatedTo(ChronoUnit.SECONDS).toString();
            keep("events", ask("events", "events?limit=" + MOST_EVENTS + "&since=" + since));
            for (String what : List.of("about", "members", "node/server-info")) {
                keep(what.replace('/', '-'), ask(what, what));
            }
            for (JsonNode group : cluster.path("groups")) {
                for (JsonNode instance : group.path("instances")) {
                    String one = instance.path("name").asText();
                    String path = URLEncoder.encode(one, StandardCharsets.UTF_8);
                    keep("why-" + one, ask(one, "instances/" + path + "/explanation"));
                }
            }
            configuration(ask("configuration", "configuration").path("document").asText());
            return name;
        }

        private JsonNode ask(String what, String path) {
            try {
                return client.get(API + path);
            } catch (Failure e) {
                missing.put(name + " " + what, e.getMessage());
                return NodeClient.JSON.missingNode();
            }
        }

        private void keep(String what, JsonNode answer) throws IOException {
            if (!answer.isMissingNode()) {
                archive.add(name + "/" + what + ".json", answer.toPrettyString());
            }
        }

        private void configuration(String document) throws IOException {
            Checked<YamlDocument> read = YamlDocument.parse(document);
            if (read.isGood()) {
                String clean = YamlDocument.write(Redaction.tree(read.orThrow().tree()));
                archive.add(name + "/configuration.yaml", clean);
            }
        }

        /** Adds the log files that were written to. */
        void logs() throws IOException {
            Instant since = Instant.now().minus(PAST);
            try (Stream<Path> files = Files.list(data.resolve("logs"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (Files.getLastModifiedTime(file).toInstant().isAfter(since)) {
                        archive.add(name + "/logs/" + file.getFileName(), file);
                    }
                }
            } catch (NoSuchFileException | AccessDeniedException e) {
                missing.put(name + " logs", Trouble.describe(e).in(console.messages().locale()));
            }
        }
    }
}
