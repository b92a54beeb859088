package io.understudy.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.backup.archive.ArchiveReader;
import io.understudy.backup.archive.Store;
import io.understudy.backup.restore.RestoreSource;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.act.OperatorConsent;
import io.understudy.cli.procedure.Polling;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.cli.remote.RestPath;
import io.understudy.core.config.files.DirectoryConfiguration;
import io.understudy.os.io.ResourceStack;
import io.understudy.storage.directory.RestoredDirectory;
import io.understudy.storage.mirror.MirrorPlace;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code understudy backup restore-files}: puts an archive's directories in the place of an
 * instance's own. They are unpacked while it runs, and its services stop only for the exchange.
 */
@Command(name = "restore-files")
public final class RestoreFilesCommand extends RemoteCommand {

    private static final Duration SERVICE_LIMIT = Duration.ofHours(1);

    @Mixin private ArchiveOptions archive = new ArchiveOptions();

    @Parameters(index = "1", paramLabel = "INSTANCE", descriptionKey = "INSTANCE")
    private String instance;

    @Option(names = "--yes")
    private boolean yes;

    public RestoreFilesCommand(Console console) {
        super(console);
    }

    @Override
    public Integer call() throws InterruptedException {
        NodeClient client = node.client(console);
        Map<Store, RestoredDirectory> directories = new LinkedHashMap<>();
        try (ArchiveOptions source = archive;
                RestoreSource reader = source.open(console, this::isMeant, true);
                ResourceStack unpacked = new ResourceStack()) {
            List<Store> stores =
                    reader.manifest().databases().stream().filter(this::isMeant).toList();
            if (stores.isEmpty()) {
                throw console.failure(ExitCode.FAILED, "archive.no-files", instance);
            }
            requireActiveHere(client, stores);
            archive.describe(console, stores);
            new OperatorConsent(console).require(yes, "archive.restore-files");
            for (Store store : stores) {
                reader.readOnly(
                        store,
                        new ArchiveReader.Visitor() {
                            @Override
                            public void store(Store found, InputStream content) throws IOException {
                                directories.put(
                                        found,
                                        unpacked.add(
                                                new RestoredDirectory(
                                                        pathOf(found), Clock.systemUTC())));
                                directories.get(found).unpack(content);
                            }
                        });
            }
            // The application's files are not replaced by fewer, unless the operator wants that.
            source.requireCompleteOrAccepted(console);
            exchange(client, directories);
            source.requireComplete(console);
        } catch (IOException e) {
            throw archive.failure(console, e);
        }
        return ExitCode.DONE;
    }

    private boolean isMeant(Store store) {
        return store.instance().equals(instance)
                && store.name().startsWith(DirectoryConfiguration.STORE_PREFIX + "/");
    }

    private static Path pathOf(Store store) {
        return Path.of(store.name().substring(DirectoryConfiguration.STORE_PREFIX.length()));
    }

    private String view() {
        return "/api/v1/cluster?instance=" + RestPath.encoded(instance);
    }

    /** Returns the view of the cluster. On a standby, a mirrored path shows its marker. */
    private JsonNode requireActiveHere(NodeClient client, Collection<Store> stores) {
        JsonNode cluster = client.get(view());
        if (!cluster.at("/groups/0/instances/0/active").equals(cluster.path("node"))
                || stores.stream()
                        .anyMatch(store -> Files.exists(MirrorPlace.markerIn(pathOf(store))))) {
            throw console.failure(ExitCode.FAILED, "archive.not-active-here", instance);
        }
        return cluster;
    }

    private static Stream<JsonNode> servicesHere(JsonNode cluster) {
        return cluster.at("/groups/0/instances/0/services")
                .valueStream()
                .filter(one -> one.path("node").equals(cluster.path("node")));
    }

    private void exchange(NodeClient client, Map<Store, RestoredDirectory> directories)
            throws IOException, InterruptedException {
        List<String> running =
                servicesHere(requireActiveHere(client, directories.keySet()))
                        .filter(
                                one ->
                                        !one.path("condition").asText().equals("STOPPED")
                                                && !one.path("name").asText().contains(":"))
                        .map(one -> one.path("name").asText())
                        .toList();
        Deque<String> stopped = new ArrayDeque<>();
        try {
            for (int i = running.size() - 1; i >= 0; i--) {
                stopped.push(running.get(i));
                change(client, running.get(i), "stop", "STOPPED");
            }
            requireActiveHere(client, directories.keySet());
            for (Map.Entry<Store, RestoredDirectory> one : directories.entrySet()) {
                console.say(
                        "archive.files-restored",
                        pathOf(one.getKey()),
                        one.getValue().install().map(Path::toString).orElse("-"));
            }
        } finally {
            for (String service : stopped) {
                change(client, service, "start", "RUNNING");
            }
        }
    }

    private void change(NodeClient client, String service, String action, String condition)
            throws InterruptedException {
        client.post(RestPath.ofService(instance, service) + "/" + action, Map.of());
        long deadline = System.nanoTime() + SERVICE_LIMIT.toNanos();
        Polling.follow(
                client,
                view(),
                client.get(view()),
                cluster -> {
                    String now =
                            servicesHere(cluster)
                                    .filter(one -> one.path("name").asText().equals(service))
                                    .map(one -> one.path("condition").asText())
                                    .findFirst()
                                    .orElse("FAILED");
                    if ((now.equals("FAILED") && action.equals("start"))
                            || System.nanoTime() - deadline > 0) {
                        throw console.failure(
                                ExitCode.FAILED, "archive.service-stuck", service, instance);
                    }
                    return !now.equals(condition);
                });
    }
}
