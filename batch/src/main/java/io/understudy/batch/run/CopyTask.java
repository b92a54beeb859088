package io.understudy.batch.run;

import io.understudy.batch.run.RunFailure.Refused;
import io.understudy.batch.set.Manifest;
import io.understudy.batch.set.SetFolder;
import io.understudy.batch.set.SetId;
import io.understudy.node.access.NodeAccess;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.util.Map;

/** What a step works on: one database of one run. */
record CopyTask(NodeAccess node, Places places, CopyRun run, RunPart part, Cold cold) {

    boolean hasStandby() {
        return cold.standbyOf(node.node().name()).isPresent();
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
        boolean madeHere = !run.request().by().equals(ReceivedSets.ARRIVED) && dumped();
        return madeHere ? backups() : places.restores(cold.plan());
    }

    Manifest manifest() throws IOException, Refused {
        return Places.manifest(folder(), cold, setId())
                .orElseThrow(
                        () ->
                                new Refused(
                                        Phrase.of("heard.copy-set-gone", setId()),
                                        Phrase.of("heard.do-choose", cold.instance())));
    }

    /** Logs an event about the set and marks the database as done. */
    void complete(String eventCode) {
        cold.tell(node, "INFO", eventCode, Map.of("set", part.set().orElse("-")));
        part.done();
    }
}
