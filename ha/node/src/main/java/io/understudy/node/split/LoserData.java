package io.understudy.node.split;

import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.config.database.ColdDatabase;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.view.SplitReport;
import io.understudy.core.view.SplitReport.SplitDatabase;
import io.understudy.core.view.SplitReport.SplitOutcome;
import io.understudy.core.view.SplitsView.SplitCopy;
import io.understudy.core.view.SplitsView.SplitCopyState;
import io.understudy.node.access.ColdData;
import io.understudy.node.access.ServedRecord;
import io.understudy.storage.data.SplitCopies;
import io.understudy.storage.replica.DifferenceSink;
import io.understudy.storage.replica.Replica;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Lists, compares, exports and drops the data that this node keeps of lost splits. */
public final class LoserData {

    private static final long LOCK_SECONDS = 5;

    private final SplitCopies copies;
    private final ServedRecord served;
    private final BiFunction<InstanceName, String, Optional<Replica>> engines;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile Optional<ColdData> cold = Optional.empty();

    public LoserData(
            SplitCopies copies,
            ServedRecord served,
            BiFunction<InstanceName, String, Optional<Replica>> engines) {
        this.copies = copies;
        this.served = served;
        this.engines = engines;
    }

    /** Includes the cold-standby databases from now on. */
    public void use(ColdData coldData) {
        cold = Optional.of(coldData);
    }

    /**
     * Marks an instance's databases as lost; returns the epoch in which its cold ones were last
     * served.
     */
    long keep(InstanceName instance, String id) throws IOException {
        copies.mark(instance, id);
        return served.epoch(instance);
    }

    /** Returns whether a comparison, an export or a drop is running. */
    boolean isBusy() {
        return lock.isLocked();
    }

    List<SplitCopy> list(SplitRecord split) throws IOException {
        List<SplitCopy> all = replicated(split);
        for (InstanceName instance : split.instances()) {
            for (ColdDatabase database : coldDatabases(split, instance)) {
                all.add(
                        new SplitCopy(
                                instance.value(),
                                database.name(),
                                SplitCopyState.COLD,
                                null,
                                null));
            }
        }
        return all;
    }

    SplitReport compare(SplitRecord split) throws IOException {
        return read(split, Optional.empty());
    }

    /** After a failure the archive has no end, so it cannot be taken for a complete one. */
    void export(SplitRecord split, OutputStream out) throws IOException {
        BufferedOutputStream buffered = new BufferedOutputStream(out);
        ZipOutputStream zip = new ZipOutputStream(buffered, StandardCharsets.UTF_8);
        zip.setLevel(Deflater.BEST_SPEED);
        SplitReport report = read(split, Optional.of(zip));
        if (report.databases().stream().anyMatch(one -> one.outcome() == SplitOutcome.FAILED)) {
            zip.putNextEntry(new ZipEntry("INCOMPLETE"));
        }
        zip.putNextEntry(new ZipEntry(SplitReport.FILE));
        zip.write(PeerJson.write(report));
        zip.finish();
        buffered.flush();
    }

    /** Deletes the set-aside copies and lets the next restore replace the cold databases. */
    void drop(SplitRecord split) throws IOException {
        acquire();
        try {
            List<SplitCopy> all = setAside(split);
            for (SplitCopy copy : all) {
                if (copies.inUse(copy)) {
                    throw new PhrasedIOException("storage.server-running-in", copy.path());
                }
            }
            for (SplitCopy copy : all) {
                copies.drop(copy);
            }
            for (InstanceName instance : split.instances()) {
                List<String> names =
                        coldDatabases(split, instance).stream().map(ColdDatabase::name).toList();
                if (!names.isEmpty()) {
                    served.discardChanges(
                            instance, split.servedEpochs().get(instance.value()), names);
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private SplitReport read(SplitRecord split, Optional<ZipOutputStream> zip) throws IOException {
        acquire();
        try {
            List<SplitDatabase> databases = new ArrayList<>();
            DifferenceSink samples = new SampleSink();
            for (SplitCopy copy : setAside(split)) {
                databases.add(
                        compare(
                                copy,
                                zip.isPresent()
                                        ? new ZipSink(
                                                zip.get(), copy.instance() + "/" + copy.database())
                                        : samples));
            }
            for (InstanceName instance : split.instances()) {
                for (ColdDatabase database : coldDatabases(split, instance)) {
                    databases.add(dump(instance, database, zip));
                }
            }
            return new SplitReport(split.id(), databases);
        } finally {
            lock.unlock();
        }
    }

    /** A database that cannot be read does not keep the others from being exported. */
    private SplitDatabase compare(SplitCopy copy, DifferenceSink sink)
            throws InterruptedIOException {
        try {
            Replica engine =
                    engines.apply(InstanceName.of(copy.instance()), copy.database())
                            .orElseThrow(
                                    () ->
                                            new PhrasedIOException(
                                                    "host.no-longer-configured", copy.path()));
            return engine.compareSetAside(copy, sink);
        } catch (SQLException | IOException e) {
            return failed(copy.instance(), copy.database(), e);
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private SplitDatabase dump(
            InstanceName instance, ColdDatabase database, Optional<ZipOutputStream> zip) {
        try {
            if (zip.isPresent()) {
                String extension =
                        database.engine() == ColdDatabase.Engine.POSTGRESQL
                                        || database.commands().isPresent()
                                ? ".dump"
                                : ".sql";
                zip.get()
                        .putNextEntry(
                                new ZipEntry(
                                        instance
                                                + "/"
                                                + ZipSink.fileName(database.name())
                                                + extension));
                cold.orElseThrow().dump(database, zip.get());
            }
            return new SplitDatabase(
                    instance.value(), database.name(), SplitOutcome.DUMP, null, List.of());
        } catch (IOException e) {
            return failed(instance.value(), database.name(), e);
        }
    }

    private static SplitDatabase failed(String instance, String database, Exception cause) {
        return new SplitDatabase(
                instance, database, SplitOutcome.FAILED, Phrase.cause(cause), List.of());
    }

    private List<SplitCopy> replicated(SplitRecord split) throws IOException {
        List<SplitCopy> all = new ArrayList<>();
        for (InstanceName instance : split.instances()) {
            all.addAll(copies.list(instance, split.id()));
        }
        return all;
    }

    private List<SplitCopy> setAside(SplitRecord split) throws IOException {
        List<SplitCopy> all = replicated(split);
        if (all.stream().anyMatch(copy -> copy.state() == SplitCopyState.PENDING)) {
            throw new PhrasedIOException("host.rebuilding");
        }
        return all;
    }

    /** Databases that this node has served again since the split no longer belong to it. */
    private List<ColdDatabase> coldDatabases(SplitRecord split, InstanceName instance)
            throws IOException {
        long epoch = split.servedEpochs().getOrDefault(instance.value(), 0L);
        return cold.isPresent() && epoch > 0 && epoch == served.epoch(instance)
                ? cold.get().withOwnChanges(instance)
                : List.of();
    }

    private void acquire() throws IOException {
        try {
            if (!lock.tryLock(LOCK_SECONDS, TimeUnit.SECONDS)) {
                throw new PhrasedIOException("host.comparison-running");
            }
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("the node is stopping");
    }
}
