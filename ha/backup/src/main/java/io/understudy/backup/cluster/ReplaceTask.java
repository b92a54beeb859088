package io.understudy.backup.cluster;

import io.understudy.backup.archive.BackupException;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.node.access.NodeAccess;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Puts a restored database in the place of the live one, while its instance is parked. */
public final class ReplaceTask extends ClusterTask {
    private static final Duration STOP_LIMIT = Duration.ofMinutes(30);
    private static final Duration START_LIMIT = Duration.ofMinutes(10);

    private final RestoredDatabases.Kept restored;
    private final InstanceName instance;
    private final AtomicBoolean decided = new AtomicBoolean();

    ReplaceTask(Context context, Run run, RestoredDatabases.Kept restored) {
        super(context, run);
        this.restored = restored;
        this.instance = restored.store().instanceName();
        run.stores(List.of(restored.store().toString()));
    }

    /** Throws if another node serves the instance: its data would not be replaced. */
    static void requireNotElsewhere(NodeAccess node, InstanceName instance) throws BackupException {
        Optional<NodeName> other =
                node.active(instance).filter(active -> !active.equals(node.node().name()));
        if (other.isPresent()) {
            throw new BackupException(
                    Phrase.of("backup.served-elsewhere", instance, other.get()),
                    Phrase.of("backup.move-or-restore", instance));
        }
    }

    /** Stops the instance, swaps the data, and lets the instance start again. */
    public void swap() throws IOException {
        enterSilent(RunPart.Step.SWAPPING);
        restored.database().prepareInstall();
        context.logs().flush(restored.store());
        requireNotElsewhere(node, instance);
        try {
            node.restart(instance, this::install)
                    .toCompletableFuture()
                    .get(STOP_LIMIT.toMinutes(), TimeUnit.MINUTES);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : BackupException.of(e);
        } catch (TimeoutException e) {
            throw BackupException.of(e);
        } catch (InterruptedException e) {
            throw BackupException.interrupted();
        } finally {
            decided.set(true);
        }
        restored.database().close();
    }

    private Void install() throws IOException {
        if (!decided.getAndSet(true)) {
            requireNotElsewhere(node, instance);
            restored.database().install();
            node.tell(
                    Optional.of(instance),
                    "WARNING",
                    "DATABASE_REPLACED",
                    Map.of(
                            "database",
                            restored.store().name(),
                            "time",
                            restored.view().time(),
                            "by",
                            run().request().by()));
        }
        return null;
    }

    /** Waits until this node serves the instance. */
    public void awaitServed() throws IOException {
        long deadline = node.nanos().getAsLong() + START_LIMIT.toNanos();
        while (!node.serves(instance)) {
            if (node.nanos().getAsLong() - deadline > 0) {
                throw new BackupException(
                        Phrase.of(
                                "backup.replaced-not-served", restored.store(), node.node().name()),
                        Phrase.of("backup.see-status"));
            }
            try {
                TimeUnit.MILLISECONDS.sleep(100);
            } catch (InterruptedException e) {
                throw BackupException.interrupted();
            }
        }
    }

    @Override
    void discard() throws IOException {
        restored.database().close();
    }
}
