package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.NotesConnection.Answer;
import io.understudy.systemtests.lab.ClientLoop;
import io.understudy.systemtests.lab.Wires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** The campaign's protected application on a mirror, and what its client may expect of it. */
final class CampaignNotes {

    static final String INSTANCE = "notes";
    static final String ADDRESS = "10.77.0.101";
    static final String DIRECTORY = "/var/lib/notes";
    static final String PROGRAM = "/usr/bin/perl /usr/local/bin/notes " + NotesConnection.PORT;

    private static final String INSTALL =
            """
            cp %s /usr/local/bin/notes
            cat > /etc/systemd/system/notes.service <<END
            [Service]
            ExecStart=%s
            StateDirectory=notes
            [Install]
            WantedBy=multi-user.target
            END
            systemctl enable --now notes
            sync -f /etc
            """;

    private static final Duration WRITE_LIMIT = Duration.ofSeconds(2);
    private static final Duration READ_LIMIT = Duration.ofSeconds(30);
    private static final long PAUSE_MILLIS = 200;
    private static final int KEPT = 200;

    /** An acknowledged note. */
    record Note(long number, String host, long nanos) {}

    private final BareHosts hosts;
    private final AtomicLong numbers = new AtomicLong();
    private final List<Note> acknowledged = new CopyOnWriteArrayList<>();

    private CampaignNotes(BareHosts hosts) {
        this.hosts = hosts;
    }

    /** Installs and starts it on both nodes, and protects it as an instance of its own. */
    static CampaignNotes protect(BareHosts hosts) {
        Path source =
                BuiltPackages.checkout()
                        .resolve("tests/system/src/test/resources/applications/notes.pl");
        Layout.NODES.forEach(node -> hosts.type(node, INSTALL.formatted(source, PROGRAM)));
        hosts.type(ALPHA, "understudy protect notes --address " + ADDRESS + "/24 --yes");
        return new CampaignNotes(hosts);
    }

    private static String text(long number) {
        return ("note-" + number + ";").repeat(20);
    }

    /** Starts writing, and returns once notes are acknowledged. */
    ClientLoop startWriting() throws IOException {
        long began = System.nanoTime();
        ClientLoop writer =
                hosts.lab()
                        .asClient(() -> ClientLoop.sessions("the writer of notes", 1, this::write));
        try {
            writer.awaitServed(began);
            return writer;
        } catch (AssertionError e) {
            writer.close();
            throw e;
        }
    }

    /** A note whose outcome is unknown is never tried again. */
    private void write(Runnable served) throws IOException, InterruptedException {
        try (NotesConnection connection = new NotesConnection(ADDRESS, WRITE_LIMIT)) {
            while (true) {
                long number = numbers.incrementAndGet();
                String host = connection.ask("put " + number + " " + text(number)).host();
                acknowledged.add(new Note(number, host, System.nanoTime()));
                served.run();
                Thread.sleep(PAUSE_MILLIS);
            }
        }
    }

    List<Note> acknowledged() {
        return List.copyOf(acknowledged);
    }

    /** Returns whether a note was acknowledged between two times. */
    boolean wroteBetween(long fromNanos, long untilNanos) {
        return acknowledged.stream()
                .anyMatch(note -> note.nanos() - fromNanos > 0 && note.nanos() - untilNanos < 0);
    }

    /** Returns the longest time without an acknowledged note since {@code nanos}. */
    Duration outageSince(long nanos) {
        long longest = 0;
        long last = nanos;
        for (Note note : acknowledged) {
            if (note.nanos() - last > 0) {
                longest = Math.max(longest, note.nanos() - last);
                last = note.nanos();
            }
        }
        return Duration.ofNanos(longest);
    }

    private Answer ask(String address, Duration limit, String request) throws IOException {
        return hosts.lab()
                .asClient(
                        () -> {
                            try (NotesConnection connection = new NotesConnection(address, limit)) {
                                return connection.ask(request);
                            }
                        });
    }

    private List<Note> missing(List<Note> expected) throws IOException {
        Set<String> stored = Set.copyOf(ask(ADDRESS, READ_LIMIT, "list").lines());
        return expected.stream()
                .filter(note -> !stored.contains(note.number() + " " + text(note.number())))
                .toList();
    }

    /** Fails unless the client reads every acknowledged note back. */
    void assertReadBack() throws IOException {
        assertEquals(List.of(), missing(acknowledged()), "acknowledged notes are lost");
    }

    /** Fails unless a copy of the application's directory has these notes. */
    static void assertStored(List<Note> notes, Path directory) throws IOException {
        assertFalse(notes.isEmpty(), "no note was acknowledged");
        for (Note note : notes) {
            Path file = directory.resolve(Long.toString(note.number()));
            assertTrue(Files.exists(file), () -> directory + " lacks " + note);
            assertEquals(text(note.number()), Files.readString(file), file::toString);
        }
    }

    /** Deletes all but the newest notes, which the next trial checks again. */
    void deleteOld() throws IOException {
        if (acknowledged.size() > KEPT) {
            long first = acknowledged.get(acknowledged.size() - KEPT).number();
            acknowledged.removeIf(note -> note.number() < first);
            ask(ADDRESS, READ_LIMIT, "delete-below " + first);
        }
    }

    /** Fails if this node answers at its own address while the other one serves. */
    void assertNotServedBy(String standby) {
        Optional<String> other = Optional.of(Layout.other(standby));
        // An overlapping fault may make it the active node at any moment.
        assertFalse(
                hostAt(ADDRESS).equals(other)
                        && hostAt(Wires.address(standby)).isPresent()
                        && hostAt(ADDRESS).equals(other),
                "the application serves on the standby " + standby);
    }

    private Optional<String> hostAt(String address) {
        try {
            return Optional.of(ask(address, WRITE_LIMIT, "host").host());
        } catch (IOException notServed) {
            return Optional.empty();
        }
    }
}
