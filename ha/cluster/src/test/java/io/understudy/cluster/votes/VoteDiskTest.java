package io.understudy.cluster.votes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.lease.LeaseList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member's memory of leases after a restart. */
class VoteDiskTest {

    @TempDir Path data;

    @Test
    void a_life_is_later_than_the_one_before_though_the_clock_was_set_back() throws IOException {
        assertEquals(5_000, new VoteDisk(data, 5_000, false).life());
        assertEquals(5_001, new VoteDisk(data, 1_000, false).life());
        assertEquals(9_000, new VoteDisk(data, 9_000, false).life());
    }

    @Test
    void the_longest_lease_is_known_after_a_restart() throws IOException {
        VoteDisk disk = new VoteDisk(data, 1, false);
        assertEquals(VoteDisk.USUAL, disk.longest(), "an earlier disk may have known of it");
        disk.allow(Duration.ofMillis(4_500));
        disk.allow(Duration.ofMillis(900));

        assertEquals(Duration.ofMillis(4_500), new VoteDisk(data, 2, false).longest());
    }

    @Test
    void leases_that_were_long_once_are_forgotten_and_noted_again() throws IOException {
        VoteDisk disk = new VoteDisk(data, 1, true);
        disk.shorten(VoteDisk.USUAL);
        assertEquals(VoteDisk.USUAL, new VoteDisk(data, 2, false).longest());

        disk.allow(Duration.ofMillis(4_500));

        assertEquals(Duration.ofMillis(4_500), new VoteDisk(data, 3, false).longest());
    }

    @Test
    void a_disk_that_replaces_a_lost_one_counts_on_the_longest_lease_there_can_be()
            throws IOException {
        assertEquals(LeaseList.LONGEST, new VoteDisk(data, 1, true).longest());
    }

    @Test
    void after_a_damaged_file_the_voter_waits_as_if_it_had_given_the_longest_lease()
            throws IOException {
        Path file = data.resolve("leases").resolve("votes.json");
        Files.createDirectories(file.getParent());
        for (String damaged : new String[] {"", "{\"life\":", "{}"}) {
            Files.writeString(file, damaged);

            assertEquals(LeaseList.LONGEST, new VoteDisk(data, 1, false).longest(), damaged);
        }
    }
}
