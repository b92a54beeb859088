package io.understudy.backup.source;

import io.understudy.cluster.document.YamlDocument;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.config.database.ColdDatabase.Engine;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.copy.HostFacts;
import io.understudy.core.view.EventView;
import io.understudy.node.access.NodeAccess;
import io.understudy.node.face.ConfigurationView;
import io.understudy.os.files.DurableFile;
import io.understudy.storage.snapshot.Access;
import io.understudy.storage.snapshot.Beside;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.EngineException;
import io.understudy.storage.snapshot.LoadingDump;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Understudy's own configuration and events as a database that is copied.
 *
 * <p><b>Restoring a copy never changes the configuration in force, nor the events.</b> The cluster
 * replicates both by itself; to put an old configuration in their place on one node would set it
 * against the others. What is restored is kept for people, in {@code copies/own/NAME} of the data
 * directory: after everything else is lost, or after a change that was wrong, an operator looks at
 * {@code configuration.yaml} there and puts it in force with {@code understudy config apply -f}.
 * Events are in {@code events.jsonl}, where and when the copy was made in {@code origin.json}.
 *
 * <p>{@code NAME_incoming}, {@code NAME_previous} and {@code NAME_drill} lie beside it, as with
 * other engines. Host, port, user and password are not used. Rows are those of {@code groups} and
 * {@code events}. Instances that copy it under the same name share what is restored.
 */
public final class OwnEngine extends ShelvedEngine {

    /**
     * Where a copy is from.
     *
     * @param cluster name of the cluster
     * @param node who made it
     * @param time when, ISO 8601 with offset
     * @param understudy what that node ran
     * @param configuration the version of the configuration in the copy
     */
    record Origin(
            String cluster, String node, String time, String understudy, String configuration) {}

    private static final int PAGE = 1000;

    private final NodeAccess access;
    private final Shelf shelf;

    public OwnEngine(NodeAccess access) {
        super(Phrase.of("heard.copy-own-data"));
        this.access = access;
        this.shelf = new Shelf(access.data().resolve(Engine.UNDERSTUDY.shelf().orElseThrow()));
    }

    @Override
    Shelf shelf(Access ignored) {
        return shelf;
    }

    @Override
    boolean isWhole(Path copy) {
        return OwnLoad.whole(copy);
    }

    /** Returns this node's; what it holds is there from its first start on. */
    @Override
    public HostFacts.Engine facts(Access ignored) throws EngineException {
        long configuration =
                access.configuration().document().getBytes(StandardCharsets.UTF_8).length;
        long events = done(() -> bytes(access.data().resolve("events")));
        return new HostFacts.Engine(
                "Understudy",
                access.version(),
                configuration + events,
                true,
                true,
                Map.of(),
                List.of());
    }

    private static long bytes(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return 0;
        }
        return DurableFile.list(directory).stream().mapToLong(f -> f.toFile().length()).sum();
    }

    @Override
    public Dump dump(Access of) {
        return new PipedDump(of.database(), this::write);
    }

    /**
     * Writes a ZIP file whose entries are not compressed: sets compress for themselves, and what is
     * unpacked is never more than what came.
     */
    private Map<String, Long> write(OutputStream out) throws IOException {
        ConfigurationView configuration = access.configuration();
        ZipOutputStream zip = new ZipOutputStream(out, StandardCharsets.UTF_8);
        zip.setLevel(Deflater.NO_COMPRESSION);
        begin(zip, CopyPart.CONFIGURATION);
        zip.write(configuration.document().getBytes(StandardCharsets.UTF_8));
        begin(zip, CopyPart.EVENTS);
        long events = 0;
        List<EventView> page = access.events(0, PAGE);
        while (!page.isEmpty()) {
            for (EventView event : page) {
                zip.write(PeerJson.write(event));
                zip.write('\n');
            }
            events += page.size();
            page = access.events(page.get(page.size() - 1).number(), PAGE);
        }
        begin(zip, CopyPart.ORIGIN);
        Origin origin =
                new Origin(
                        access.node().clusterName(),
                        access.node().name().value(),
                        OffsetDateTime.now(access.wall())
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString(),
                        access.version(),
                        configuration.version());
        zip.write(PeerJson.write(origin));
        zip.finish();
        return rows(configuration.document(), events);
    }

    private void begin(ZipOutputStream zip, CopyPart part) throws IOException {
        ZipEntry entry = new ZipEntry(part.file());
        entry.setTime(access.wall().millis());
        zip.putNextEntry(entry);
    }

    @Override
    public synchronized LoadingDump load(Access to, Beside into) throws EngineException {
        return done(() -> new OwnLoad(shelf.make(into.of(to.database()))));
    }

    @Override
    public Map<String, Long> rows(Access of, Beside which) throws EngineException {
        Path copy = whole(of, which.of(of.database()));
        return done(
                () -> {
                    String configuration =
                            Files.readString(copy.resolve(CopyPart.CONFIGURATION.file()));
                    try (Stream<String> events =
                            Files.lines(copy.resolve(CopyPart.EVENTS.file()))) {
                        return rows(configuration, events.count());
                    }
                });
    }

    /** Returns the number of groups in a configuration, and that of events. */
    private static Map<String, Long> rows(String configuration, long events) {
        long groups =
                configuration.isBlank()
                        ? 0
                        : YamlDocument.groups(configuration, ValidationContext.unknown())
                                .value()
                                .map(List::size)
                                .orElse(0);
        return Map.of("groups", groups, "events", events);
    }
}
