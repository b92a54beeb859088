package io.understudy.backup.run;

import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.instance.InstanceName;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The runs that this node began, on disk from their beginning: what was under way when the process
 * was killed is found again. The oldest that ended give way.
 */
public final class RunRepository {

    /** So many that have ended are kept of each instance. */
    static final int KEPT = 50;

    private static final System.Logger LOG = System.getLogger(RunRepository.class.getName());
    private static final String ENDING = ".json";

    private final Path directory;
    private final LongSupplier nanos;
    private final Map<String, Run> runs = new ConcurrentHashMap<>();

    /** Reads what is there. A file that cannot be read is left and told in the log. */
    public RunRepository(Path directory, LongSupplier nanos) {
        this.directory = directory;
        this.nanos = nanos;
        Stream.ofNullable(directory.toFile().list())
                .flatMap(Stream::of)
                .filter(name -> name.endsWith(ENDING))
                .map(directory::resolve)
                .forEach(this::read);
    }

    private void read(Path file) {
        try {
            Run.Kept kept = PeerJson.read(Files.readAllBytes(file), Run.Kept.class);
            runs.put(kept.run().id(), new Run(kept, nanos));
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "the run in " + file + " cannot be read", e);
        }
    }

    /**
     * Keeps a run as it is now; on return it is on the disk.
     *
     * @throws IOException if it cannot be written
     */
    public void keep(Run run) throws IOException {
        runs.put(run.id(), run);
        // One at a time: an older state must not be written over a newer one.
        DurableFile.makeDirectories(directory);
        synchronized (run) {
            DurableFile.replace(file(run.id()), PeerJson.write(run.kept()));
        }
        forget(run.instance());
    }

    /** As {@link #keep}; what cannot be written is told in the log, as the work itself goes on. */
    public void note(Run run) {
        try {
            keep(run);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the state of run {0} cannot be written: {1}",
                    run.id(),
                    e.getMessage());
        }
    }

    private void forget(InstanceName instance) throws IOException {
        List<Run> old = of(instance).stream().filter(Run::ended).skip(KEPT).toList();
        for (Run run : old) {
            runs.remove(run.id());
            Files.deleteIfExists(file(run.id()));
        }
    }

    private Path file(String id) {
        return directory.resolve(id + ENDING);
    }

    public Optional<Run> run(String id) {
        return Optional.ofNullable(runs.get(id));
    }

    public Collection<Run> all() {
        return runs.values();
    }

    /** Returns the runs of an instance, newest first. */
    public List<Run> of(InstanceName instance) {
        return runs.values().stream()
                .filter(r -> r.instance().equals(instance))
                .sorted(Comparator.comparing(Run::begun).reversed())
                .toList();
    }
}
