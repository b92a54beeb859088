package io.understudy.backup.cold;

import io.understudy.backup.catalog.Destination;
import io.understudy.backup.cluster.Generation;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.backup.set.Manifest;
import io.understudy.backup.set.SetException;
import io.understudy.backup.set.SetFolder;
import io.understudy.backup.set.SetId;
import io.understudy.backup.set.SetOrigin;
import io.understudy.backup.set.SetWriter;
import io.understudy.core.copy.HostFacts;
import io.understudy.core.copy.Retention;
import io.understudy.node.access.NodeAccess;
import io.understudy.storage.snapshot.Dump;
import io.understudy.storage.snapshot.Snapshots;
import io.understudy.text.Phrase;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/** Dumps live databases into sets, and deletes sets that were kept for long enough. */
record BackupWork(NodeAccess node, Places places, Outcomes outcomes) {

    /**
     * Dumps a database into a new set.
     *
     * @param begun called when the set can be followed, before the engine gives its first byte: the
     *     standby gets ready meanwhile
     * @param failed told what went wrong before those who follow the set see it end
     */
    void dump(Run run, RunPart part, Cold cold, Runnable begun, Consumer<Exception> failed)
            throws Exception {
        if (!node.serves(cold.instance()) && !run.servicesStopped()) {
            throw new BackupRefusedException(
                    Phrase.of("heard.copy-not-serving", cold.instance()),
                    Phrase.of("heard.do-back-up-there"));
        }
        part.enter(RunPart.Step.PREPARING);
        HostFacts.Engine facts = places.facts(cold.database());
        // The last backup of a move is for the other node, and must not keep the services down.
        if (!run.servicesStopped()) {
            requireUnchanged(new Destination(node.data(), cold.plan().backupPath()));
        }
        SetFolder folder = places.backups(cold.plan());
        Instant taken = node.wall().instant();
        SetId id = SetId.of(taken, node.node().name(), ThreadLocalRandom.current().nextInt());
        try (SetWriter writer = folder.begin(id, origin(run, cold, facts, taken))) {
            part.enter(RunPart.Step.DUMPING, facts.bytes(), writer::rawBytes);
            part.set(id.text());
            try {
                begun.run();
                dump(part, cold, writer);
            } catch (Exception e) {
                failed.accept(e);
                throw e;
            }
        } finally {
            part.dumped();
        }
    }

    private synchronized void requireUnchanged(Destination directory)
            throws IOException, BackupRefusedException {
        if (directory.isReplaced("")) {
            throw new BackupRefusedException(
                    Phrase.of("heard.backup-directory-replaced", directory.path()),
                    Phrase.of(
                            "heard.backup-mount-or-forget",
                            node.node().name(),
                            ShellWord.of(directory.recordFile())));
        }
        directory.accept("");
    }

    private void dump(RunPart part, Cold cold, SetWriter writer) throws Exception {
        Snapshots engine = places.engine(cold.database());
        try (Dump dump = engine.dump(places.access(cold.database()))) {
            part.under(dump::close);
            writer.readFrom(dump.content());
            writer.finish(dump.finish(), node.wall().instant());
        }
    }

    private SetOrigin origin(Run run, Cold cold, HostFacts.Engine facts, Instant taken) {
        return new SetOrigin(
                node.node().clusterName(),
                cold.instance(),
                cold.name(),
                cold.database().engine(),
                facts.version(),
                node.version(),
                node.node().name(),
                node.epoch(cold.instance()),
                taken,
                run.id(),
                facts.traits(),
                Generation.idOf(node));
    }

    /**
     * Deletes what the plan does not keep, in a folder of sets; one at a time, as all databases of
     * a run come here together. A restored cluster and its origin can read each other's sets, and
     * delete only their own.
     */
    synchronized void tidy(Cold cold, SetFolder folder) throws IOException {
        Retention retention =
                new Retention(
                        cold.plan().keepSets(), cold.plan().keepFor(), cold.plan().keepBytes());
        for (Retention.Held set :
                retention.toDelete(ownSets(cold, folder), node.wall().instant())) {
            try {
                folder.delete(cold.instance(), set.database(), new SetId(set.id()));
            } catch (SetException e) {
                // A set that is being written stays.
                if (e.kind() != SetException.Kind.TAKEN) {
                    throw e;
                }
            }
        }
    }

    private List<Retention.Held> ownSets(Cold cold, SetFolder folder) throws IOException {
        String generation = Generation.idOf(node);
        boolean heard = outcomes.learn(cold, folder);
        List<Retention.Held> sets = new ArrayList<>();
        for (Cold one : Cold.all(cold.of())) {
            for (Manifest set : folder.sets(one.instance(), one.name())) {
                if (set.origin().generation().equals(generation)) {
                    sets.add(
                            new Retention.Held(
                                    set.id().text(),
                                    one.name(),
                                    set.origin().taken(),
                                    set.storedBytes(),
                                    true,
                                    outcomes.of(one, folder, set.id(), heard)));
                }
            }
        }
        return sets;
    }
}
