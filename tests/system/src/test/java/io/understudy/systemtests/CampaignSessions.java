package io.understudy.systemtests;

import io.understudy.os.io.ResourceStack;
import io.understudy.systemtests.lab.ClientLoop;
import io.understudy.systemtests.lab.Lab;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Clients that keep their connections, and connect again only after an error. They have no timeouts
 * and nearly always wait for an answer, so they send nothing that a new host could reset.
 */
final class CampaignSessions implements AutoCloseable {

    /** From docs/operate/clients.md. */
    private static final String KEEPALIVE =
            " keepalives_idle=10 keepalives_interval=2 keepalives_count=3";

    private static final long RESTART_MILLIS = 500;

    private final ResourceStack open = new ResourceStack();
    private final ClientLoop withKeepalive;
    private final List<ClientLoop> withDefaults;

    /** Starts them on the client's host; see {@link #awaitServed}. */
    CampaignSessions(CampaignSite site) throws IOException {
        String database =
                "host=%s user=radius dbname=radius password=%s"
                        .formatted(Lab.VIRTUAL_4, site.start().password());
        withKeepalive = start(site, "psql with keepalive", psql(database + KEEPALIVE));
        withDefaults =
                List.of(
                        start(site, "psql", psql(database)),
                        start(site, "a kept connection to notes", CampaignSessions::waitAtNotes));
    }

    private ClientLoop start(CampaignSite site, String name, ClientLoop.Session session)
            throws IOException {
        ClientLoop.Session paced =
                served -> {
                    Thread.sleep(RESTART_MILLIS);
                    session.run(served);
                };
        return open.add(site.lab().asClient(() -> ClientLoop.sessions(name, 1, paced)));
    }

    private static ClientLoop.Session psql(String database) {
        List<String> command = new ArrayList<>(List.of("psql", "-XAt", database));
        command.addAll(Collections.nCopies(1_000, "--command=SELECT 1 FROM pg_sleep(1)"));
        return ClientLoop.program(command.toArray(String[]::new));
    }

    private static void waitAtNotes(Runnable served) throws IOException {
        try (NotesConnection notes = new NotesConnection(CampaignNotes.ADDRESS, Duration.ZERO)) {
            while (true) {
                notes.ask("wait");
                served.run();
            }
        }
    }

    /** Fails unless each gets a further answer. */
    void awaitServed() {
        long since = System.nanoTime();
        awaitServedWithKeepalive();
        withDefaults.forEach(client -> Await.withoutRetry(() -> client.awaitServed(since)));
    }

    /** Fails unless the client with keepalive gets a further answer. */
    void awaitServedWithKeepalive() {
        long since = System.nanoTime();
        Await.withoutRetry(() -> withKeepalive.awaitServed(since));
    }

    @Override
    public void close() {
        open.close();
    }
}
