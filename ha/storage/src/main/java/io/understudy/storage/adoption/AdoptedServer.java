package io.understudy.storage.adoption;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.host.child.Children;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.ProcessId;
import io.understudy.os.process.ProcessTable;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.data.CopyProcesses;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.DatabaseWork;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes a site's database server from its distribution, and gives it back. */
public final class AdoptedServer {

    private static final System.Logger LOG = System.getLogger(AdoptedServer.class.getName());

    /** In a data directory: it holds the current data, and may be adopted again. */
    private static final String ADOPTABLE = "understudy.adopt";

    private static final String LAYOUT = "server.properties";

    /** A large server may take minutes to write its buffers. */
    private static final Duration SERVICE_LIMIT = Duration.ofMinutes(10);

    private static final Duration RELOAD_LIMIT = Duration.ofSeconds(30);

    private static final String NOTE =
            """
            The database server in %s is no longer managed by Understudy.
            %s
            Copies that were set aside are beside that directory; delete them when they are not needed.
            """;

    private static final String STANDBY_NOTE =
            """
            It was a standby and is out of date, so the distribution does not start it.
            To use it as a separate server:
              %s""";

    private final DatabasePlace place;
    private final ServerKind kind;
    private final ServerLayout layout;
    private final CopyDirectory directory;
    private final SystemService service;
    private final AtomicBoolean repairing = new AtomicBoolean();

    /** Finds the server; changes nothing. */
    public AdoptedServer(DatabasePlace place, ServerKind kind, Children children)
            throws DatabaseException {
        this.place = place;
        this.kind = kind;
        Path saved = place.root().resolve(LAYOUT);
        try {
            layout =
                    DurableFile.hasContent(saved)
                            ? ServerLayout.load(saved)
                            : ServerLayout.detect(place.database(), kind);
        } catch (IOException e) {
            throw new DatabaseException("storage.server-not-found", place, e);
        }
        directory = new CopyDirectory(place.root(), layout.data(), layout.account());
        service = new SystemService(layout, children, place.log());
    }

    public ServerLayout layout() {
        return layout;
    }

    public CopyDirectory directory() {
        return directory;
    }

    /**
     * Refuses to make the directory's present data the instance's, unless the instance has never
     * run or the directory was released as the current one.
     */
    public void requireAdoptable(boolean create) throws DatabaseException {
        Path marker = layout.data().resolve(ADOPTABLE);
        if (!create && !directory.creationWasCut() && !Files.exists(marker)) {
            throw new DatabaseException(
                    "heard.adopt-foreign", place, layout.data(), ShellWord.of(marker));
        }
    }

    /** Durably makes a data directory the instance's. */
    public void mark(Path data, String id) throws IOException {
        Path marker = data.resolve(CopyDirectory.ADOPTED);
        DurableFile.replace(marker, id.getBytes(UTF_8));
        directory.own(marker);
        Files.deleteIfExists(data.resolve(ADOPTABLE));
    }

    /** Returns the ID of the adoption from which this copy stems. */
    public String id() throws IOException {
        return Files.readString(layout.data().resolve(CopyDirectory.ADOPTED));
    }

    /**
     * Disables the distribution's start and stops the server that it started. Call it only while no
     * server of this node runs. Idempotent, and quick when there is nothing to do.
     */
    public void takeOver() throws IOException, InterruptedException {
        directory.prepare();
        if (!Files.exists(place.root().resolve(LAYOUT))) {
            layout.save(place.root().resolve(LAYOUT));
        }
        service.disable(RELOAD_LIMIT);
        if (CopyProcesses.serversIn(layout.data()).isEmpty()) {
            return;
        }
        service.control("stop", SERVICE_LIMIT);
        if (!directory.exists()) {
            stopUnmanaged();
        }
    }

    /** The site's own server is never killed. */
    private void stopUnmanaged() throws IOException, InterruptedException {
        List<ProcessId> running = CopyProcesses.serversIn(layout.data());
        Set<Long> all = running.stream().map(ProcessId::pid).collect(Collectors.toSet());
        for (ProcessId process : running) {
            if (ProcessTable.entry(process.pid())
                    .filter(e -> !all.contains(e.parent()))
                    .isPresent()) {
                process.signal(kind.stopSignal());
            }
        }
        long deadline = System.nanoTime() + SERVICE_LIMIT.toNanos();
        while (!CopyProcesses.serversIn(layout.data()).isEmpty()) {
            if (System.nanoTime() - deadline > 0) {
                throw new PhrasedIOException("storage.server-does-not-stop", layout.data());
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    /** Disables the distribution's start again if somebody has enabled it; does not block. */
    public void keepDisabled(Executor workers) {
        if (service.isDisabled() || !directory.exists() || !repairing.compareAndSet(false, true)) {
            return;
        }
        try {
            workers.execute(this::disableAgain);
        } catch (RejectedExecutionException busy) {
            repairing.set(false);
        }
    }

    private void disableAgain() {
        try {
            service.disable(RELOAD_LIMIT);
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0}: the distribution''s start was enabled, and is disabled again",
                    place);
            repairing.set(false);
        } catch (IOException e) {
            // Not repeated at every observation; the next start of the server fails with the cause.
            LOG.log(
                    System.Logger.Level.ERROR,
                    "{0}: the distribution''s start cannot be disabled: {1}",
                    place,
                    e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Ends the adoption of a stopped server.
     *
     * @param served whether this node was the active one. Only then does the distribution start the
     *     server again: a second writable copy must not appear by itself.
     * @param accounts removes the engine's accounts from the server that is started again
     * @param files removes the engine's files, on either node
     */
    public void release(boolean served, DatabaseWork accounts, DatabaseWork files)
            throws DatabaseException {
        if (!Files.exists(place.root().resolve(LAYOUT))) {
            return;
        }
        try {
            boolean replica = directory.exists() && !served;
            String state =
                    replica
                            ? STANDBY_NOTE.formatted(String.join("\n  ", service.enableCommands()))
                            : "The distribution starts it again.";
            Files.writeString(
                    place.root().resolve("README.txt"), NOTE.formatted(layout.data(), state));
            if (directory.exists() && served) {
                cleanUp(accounts);
                Path marker = layout.data().resolve(ADOPTABLE);
                DurableFile.replace(marker, new byte[0]);
                directory.own(marker);
            }
            files.run();
            if (Files.deleteIfExists(layout.data().resolve(CopyDirectory.ADOPTED))) {
                DurableFile.syncDirectory(layout.data());
            }
            if (!replica && Files.isDirectory(layout.data())) {
                service.enable(RELOAD_LIMIT);
                service.control("start", SERVICE_LIMIT);
            }
        } catch (IOException | SQLException e) {
            throw new DatabaseException("storage.not-released", place, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new DatabaseException(Phrase.of("storage.release-interrupted", place), e);
        }
    }

    /** Leftover accounts are no reason to keep the site's server down. */
    private void cleanUp(DatabaseWork cleanup) throws InterruptedException {
        try {
            cleanup.run();
        } catch (DatabaseException | IOException | SQLException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "{0}: drop the accounts {1} and {2} by hand ({3})",
                    place,
                    place.superuser(),
                    place.replicator(),
                    e.getMessage());
        }
    }

    /** Returns the error for a set-aside copy of an adopted server, which cannot be compared. */
    public static IOException notCompared(Path copy) {
        return new PhrasedIOException("heard.adopt-not-compared", copy);
    }

    /** Returns the site's listen addresses that exist on this host, followed by {@code needed}. */
    public static List<String> listenAddresses(String site, List<String> needed) {
        List<String> all =
                Stream.concat(
                                Stream.of(site.split(","))
                                        .map(String::strip)
                                        .filter(one -> !one.isEmpty() && !isOfAnotherHost(one)),
                                needed.stream())
                        .distinct()
                        .toList();
        return all.stream().anyMatch(Set.of("*", "0.0.0.0", "::")::contains) ? List.of("*") : all;
    }

    /** A configuration that came from the other node may name that node's address. */
    private static boolean isOfAnotherHost(String address) {
        if (!address.matches("[0-9.]+|[0-9a-fA-F:]*:[0-9a-fA-F:]*")) {
            return false;
        }
        try {
            InetAddress parsed = InetAddress.getByName(address);
            return !parsed.isAnyLocalAddress()
                    && !parsed.isLoopbackAddress()
                    && NetworkInterface.getByInetAddress(parsed) == null;
        } catch (IOException invalid) {
            return true;
        }
    }
}
