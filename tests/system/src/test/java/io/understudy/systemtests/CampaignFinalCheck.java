package io.understudy.systemtests;

import static io.understudy.systemtests.Layout.ALPHA;
import static io.understudy.systemtests.Layout.BETA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.systemtests.CampaignNotes.Note;
import io.understudy.systemtests.lab.ClientLoop;
import io.understudy.systemtests.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The end of a campaign's run: the standby has the same content, and a backup restores. */
record CampaignFinalCheck(CampaignSite site) {

    private static final String ARCHIVE = " /var/lib/site.backup --passphrase-file passphrase ";
    private static final String BACKUP =
            "echo 'a long passphrase for the backup' > passphrase\nunderstudy backup create"
                    + ARCHIVE;

    /** No address is configured manually, and all members encrypt. */
    private static final String WRONG_ADVICE =
            "sed -n '/configured manually/p; /are not encrypted/p' /var/lib/understudy/logs/server.*.log";

    void run() throws IOException {
        site.awaitRedundancy();
        Set<Long> rows;
        List<Note> notes;
        ClientLoop writer = site.notes().startWriting();
        try (writer;
                WriteLoad load = site.start().startWriting()) {
            IncreasingWriter.Connector database = site.start().database(Lab.VIRTUAL_4);
            load.assertNothingLost();
            rows = site.lab().asClient(() -> IncreasingWriter.held(database)).keySet();
            notes = site.notes().acknowledged();
            // On each node, because the faults must not have broken its batch runtime.
            Layout.NODES.forEach(node -> site.hosts().type(node, BACKUP));
        }
        compareContent();
        restore(rows, notes);
        for (String node : Layout.NODES) {
            assertEquals("", site.hosts().type(node, WRONG_ADVICE), "in the log of " + node);
        }
    }

    private void compareContent() throws IOException {
        site.notes().assertReadBack();
        for (String instance : CampaignSite.INSTANCES) {
            System.out.println(site.hosts().type(ALPHA, "understudy db compare " + instance));
        }
    }

    /** The export of a database restores and starts it, and then dumps it. */
    private void restore(Set<Long> rows, List<Note> notes) throws IOException {
        String export = "understudy backup export" + ARCHIVE;
        site.hosts().type(BETA, export + "radius --output /srv/restored.sql");
        Set<Long> restored =
                Files.readAllLines(path(BETA, "/srv/restored.sql")).stream()
                        .dropWhile(line -> !line.matches("COPY \\S*\\bwrites\\b.*"))
                        .skip(1)
                        .takeWhile(line -> !line.equals("\\."))
                        .map(Long::valueOf)
                        .collect(Collectors.toSet());
        assertEquals(
                List.of(),
                rows.stream().filter(row -> !restored.contains(row)).sorted().toList(),
                "the restored database lacks rows");
        site.hosts().type(BETA, export + CampaignNotes.DIRECTORY + " --output /srv/export");
        CampaignNotes.assertStored(notes, path(BETA, "/srv/export"));
        System.out.printf("the backup has all %d rows and %d notes%n", rows.size(), notes.size());
    }

    private Path path(String node, String absolute) {
        return site.server(node).root().resolve(absolute.substring(1));
    }
}
