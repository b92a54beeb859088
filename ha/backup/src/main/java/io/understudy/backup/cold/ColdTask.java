package io.understudy.backup.cold;

import io.understudy.backup.api.CopyRequest;
import io.understudy.backup.run.Job;
import io.understudy.backup.run.Run;
import io.understudy.backup.run.RunPart;
import io.understudy.backup.set.Manifest;
import io.understudy.backup.set.SetFolder;
import io.understudy.backup.set.SetId;
import io.understudy.node.access.NodeAccess;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/**
 * The steps of the jobs backup, transfer, restore, rollback and verify, for one database of a run.
 * The job XML gives their order. Each may be repeated, except {@link #rollBack}.
 */
public record ColdTask(
        RunScheduler scheduler, NodeAccess node, Places places, Run run, RunPart part, Cold cold) {

    /** A dump begins when its engine and its directory have answered. */
    private static final Duration DUMP_BEGINS = Duration.ofMinutes(10);

    /** Starts the job that follows the set while it is written, if there is a standby. */
    public void startTransfer() throws IOException {
        if (!dumped()) {
            part.set(null);
        }
        if (hasStandby()) {
            scheduler.launch(Job.TRANSFER, run, part);
        }
    }

    /** Dumps the live database into a new set, unless this run has a complete one. */
    public void dump() throws Exception {
        if (!dumped()) {
            scheduler
                    .backup()
                    .dump(
                            run,
                            part,
                            cold,
                            () -> scheduler.runs().note(run),
                            e -> scheduler.fail(cold, part, e));
        }
    }

    /** Sends what the standby lacks of the set, and waits until its job restore has ended. */
    public void send() throws Exception {
        if (part.awaitSet(DUMP_BEGINS).isPresent()) {
            scheduler.sending().send(part, cold);
            complete("COPY_DONE");
        }
    }

    /** Loads the set into a scratch database, counts and checks it. */
    public void drill() throws Exception {
        scheduler.restore().drill(part, cold, folder(), setId());
        if (run.request().kind() == CopyRequest.Kind.DRILL) {
            part.done();
        }
    }

    /** Deletes the sets that the retention does not keep. */
    public void tidy() throws IOException {
        if (!hasStandby()) {
            complete("COPY_DONE");
        }
        scheduler.tidy(cold, backups());
    }

    /** Loads the set into a new database beside the live one. */
    public void load() throws Exception {
        scheduler.restore().load(part, cold, folder(), setId(), run.word());
    }

    /** Compares the loaded database with the set's manifest. */
    public void check() throws Exception {
        scheduler.restore().check(part, cold, folder(), manifest());
    }

    /** Replaces the live database with the loaded one. */
    public void swap() throws Exception {
        scheduler.restore().swap(part, cold, manifest(), run.word());
        SetFolder folder = folder();
        scheduler.restore().drilled(cold, folder, setId(), node.nanos().getAsLong(), null);
        complete(cold.database().engine().replaces() ? "COPY_RESTORED" : "COPY_UNPACKED");
        scheduler.tidy(cold, folder);
    }

    /**
     * Exchanges the live and the previous database. A second time would undo it, so it is refused.
     */
    public void rollBack() throws Exception {
        if (part.cut()) {
            part.stopped(Phrase.of("heard.copy-cut-swap"), Phrase.of("heard.do-live"));
            return;
        }
        part.enter(RunPart.Step.SWAPPING);
        scheduler.runs().keep(run);
        scheduler.restore().back(cold);
        if (cold.database().engine().replaces()) {
            cold.tell(node, "WARNING", "COPY_BACK", Map.of());
        } else {
            cold.tell(node, "INFO", "COPY_UNPACKED_BACK", Map.of());
        }
        part.done();
    }

    /** Returns whether a standby gets the set, and verifies it by restoring it. */
    public boolean hasStandby() {
        return cold.standbyOf(node.node().name()).isPresent();
    }

    /** The last backup of a planned move never waits for Hazelcast: the services are stopped. */
    public boolean dumpNeedsLock() throws IOException {
        return !run.request().by().equals(Run.MOVE) && !dumped();
    }

    SetId setId() {
        return new SetId(part.set().orElseThrow());
    }

    /** Returns the folder of the sets that this node has made. */
    SetFolder backups() throws IOException {
        return places.backups(cold.plan());
    }

    /** Returns whether this node has made the set, and it is complete. */
    boolean dumped() throws IOException {
        return part.set().isPresent() && Places.manifest(backups(), cold, setId()).isPresent();
    }

    /** Returns the folder that holds the set, which was either made here or received. */
    SetFolder folder() throws IOException {
        boolean madeHere = !run.request().by().equals(Run.ARRIVED) && dumped();
        return madeHere ? backups() : places.restores(cold.plan());
    }

    Manifest manifest() throws IOException, BackupRefusedException {
        return Places.manifest(folder(), cold, setId())
                .orElseThrow(
                        () ->
                                new BackupRefusedException(
                                        Phrase.of("heard.copy-set-gone", setId()),
                                        Phrase.of("heard.do-choose", cold.instance())));
    }

    /** Logs an event about the set and marks the database as done. */
    void complete(String eventCode) {
        cold.tell(node, "INFO", eventCode, Map.of("set", part.set().orElse("-")));
        part.done();
    }
}
