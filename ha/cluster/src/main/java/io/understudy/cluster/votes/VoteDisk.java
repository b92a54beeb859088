package io.understudy.cluster.votes;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.lease.LeaseList;
import io.understudy.core.timing.Timers;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A member's memory of leases, in {@code DATA/leases/votes.json}: which life it is in, and the
 * longest lease that its voter ever gave. Not for several threads at once.
 */
final class VoteDisk {

    /**
     * A lease of the usual length counts as given before anybody asks: a witness that starts with
     * an empty directory, as in a container, may have given it a second ago.
     */
    static final Duration USUAL = Timers.FAST.lease();

    private static final System.Logger LOG = System.getLogger(VoteDisk.class.getName());

    private final Path file;
    private Content content;

    /** On disk. */
    record Content(long life, long longestMillis) {}

    /**
     * Opens it and begins a life: on return its number is on the disk.
     *
     * @param wallMillis the wall clock, which may have been set back
     * @param replaced whether this disk replaces one that is lost, and with it the longest lease
     */
    VoteDisk(Path data, long wallMillis, boolean replaced) throws IOException {
        Path directory = data.resolve("leases");
        DurableFile.makeDirectories(directory);
        file = directory.resolve("votes.json");
        long forgotten = (replaced ? LeaseList.LONGEST : USUAL).toMillis();
        Content before = Files.exists(file) ? read(file) : new Content(0, forgotten);
        long longest = Math.max(before.longestMillis(), USUAL.toMillis());
        save(new Content(Math.max(before.life() + 1, wallMillis), longest));
    }

    /** A damaged file is as one that is lost: this voter waits until both others have told it. */
    private static Content read(Path file) throws IOException {
        try {
            Content content = PeerJson.read(Files.readAllBytes(file), Content.class);
            if (content != null) {
                return content;
            }
        } catch (JsonProcessingException e) {
            LOG.log(System.Logger.Level.DEBUG, file + " cannot be read", e);
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "{0} is damaged and is recreated. This member votes on leases as soon as"
                        + " both other voting members run, otherwise after {1} minutes.",
                file,
                LeaseList.LONGEST.toMinutes());
        return new Content(0, LeaseList.LONGEST.toMillis());
    }

    long life() {
        return content.life();
    }

    Duration longest() {
        return Duration.ofMillis(content.longestMillis());
    }

    /** Notes that leases of this length may be given from now on. */
    void allow(Duration length) throws IOException {
        if (length.compareTo(longest()) > 0) {
            save(withLongest(length));
        }
    }

    /** Notes that no longer ones are given from now on, and that all that were are over. */
    void shorten(Duration length) throws IOException {
        // After a failure either may be on the disk: the shorter one has to count.
        content = withLongest(length);
        save(content);
    }

    private Content withLongest(Duration length) {
        return new Content(content.life(), length.plusNanos(999_999).toMillis());
    }

    private void save(Content next) throws IOException {
        DurableFile.replace(file, PeerJson.write(next));
        content = next;
    }
}
