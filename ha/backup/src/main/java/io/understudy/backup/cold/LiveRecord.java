package io.understudy.backup.cold;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.instance.InstanceName;
import io.understudy.os.files.DurableFile;
import io.understudy.storage.snapshot.DatabaseFileName;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * From which sets the live databases of this node were made. Written before a database is put in
 * its place and again after it, so that a kill in between is recognised.
 */
final class LiveRecord {

    /**
     * All that is known of a live database.
     *
     * @param set it was made from
     * @param taken the moment whose data that holds, ISO 8601
     * @param served the newest epoch under which this node had served before: any later one means
     *     changes of its own
     * @param swapping whether it was being put in its place: complete that before anything else
     * @param before what is known of the database that it replaced, which is the previous one now;
     *     null: nothing
     */
    record Live(String set, String taken, long served, boolean swapping, Live before) {

        /** Of a database that was made from no set. */
        static final Live UNKNOWN = new Live(null, null, 0, false, null);

        Live whole() {
            return new Live(set, taken, served, false, before);
        }

        /** Returns the same without what came before it. */
        Live alone() {
            return new Live(set, taken, served, false, null);
        }

        Optional<Instant> moment() {
            return Optional.ofNullable(taken).map(Instant::parse);
        }
    }

    private final Path directory;

    LiveRecord(Path directory) {
        this.directory = directory;
    }

    /**
     * Returns what is known; {@link Live#UNKNOWN} where nothing was ever restored.
     *
     * @throws IOException if it cannot be read: then nothing may be replaced
     */
    Live of(InstanceName instance, String database) throws IOException {
        Path file = file(instance, database);
        try {
            return Files.exists(file) ? PeerJson.read(file, Live.class) : Live.UNKNOWN;
        } catch (JsonProcessingException e) {
            throw new PhrasedIOException(Phrase.of("host.no-epoch", file), e);
        }
    }

    /** Keeps it; on return it is on the disk. */
    void keep(InstanceName instance, String database, Live live) throws IOException {
        Path file = file(instance, database);
        DurableFile.makeDirectories(file.getParent());
        DurableFile.replace(file, PeerJson.write(live));
    }

    private Path file(InstanceName instance, String database) {
        return directory.resolve(instance.value()).resolve(DatabaseFileName.of(database) + ".json");
    }
}
