package io.understudy.cli.node;

import io.understudy.cli.Console;
import io.understudy.cli.hostname.OwnName;
import io.understudy.cli.remote.NodeSetup;
import io.understudy.core.config.parse.SavedText;
import io.understudy.host.guard.Guard;
import io.understudy.host.process.StopMarker;
import io.understudy.host.systemd.OwnUnit;
import io.understudy.host.systemd.ServiceManager;
import io.understudy.host.systemd.SlowStops;
import io.understudy.os.files.DurableFile;
import io.understudy.os.process.ProcessId;
import io.understudy.os.threads.Threads;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The app server as a supervised process, under guard. */
record NodeRole(
        NodeSetup setup,
        AppServer server,
        DataDirectory data,
        Guard guard,
        boolean handOver,
        Console console,
        LastError lastError)
        implements Supervisor.Role {

    private static final System.Logger LOG = System.getLogger(NodeRole.class.getName());
    private static final Duration ASK_LIMIT = Duration.ofSeconds(5);

    /** The application shows itself before the server's start is over; this is for a busy host. */
    private static final Duration SHOW_LIMIT = Duration.ofSeconds(5);

    private static final Duration STOP_LIMIT = Duration.ofSeconds(60);

    /** A hand-over of a cold-standby instance includes a last copy of its databases. */
    static final Duration HAND_OVER_LIMIT = Duration.ofHours(1);

    /** With the next limit and the server's exit, this fits into the unit's TimeoutStopSec. */
    private static final Duration SHUTDOWN_LIMIT = Duration.ofSeconds(90);

    private static final Duration PARK_LIMIT = Duration.ofSeconds(15);

    private static final Duration IDLE_FOR = Duration.ofMillis(500);

    NodeRole(
            NodeSetup setup,
            AppServer server,
            DataDirectory data,
            Guard guard,
            boolean handOver,
            Console console) {
        this(
                setup,
                server,
                data,
                guard,
                handOver,
                console,
                new LastError(output(data), server.log()));
    }

    private static Path output(DataDirectory data) {
        return data.logs().resolve("console.log");
    }

    @Override
    public Process start() throws IOException {
        new StopMarker(data.path()).clear();
        DurableFile.removeTree(data.run().resolve("tmp"));
        List<String> command = server.command(ownName());
        ProcessBuilder.Redirect output = Output.to(output(data));
        lastError.mark();
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectInput(ProcessBuilder.Redirect.from(new java.io.File("/dev/null")))
                .redirectOutput(output)
                .start();
    }

    /** The options that let the app server start where this host's own name leads to no address. */
    private List<String> ownName() throws IOException {
        if (OwnName.resolves()) {
            return List.of();
        }
        console.say("node.nameless", setup.node().name(), OwnName.read(), setup.node().address());
        return OwnName.withoutLookUp(data.run());
    }

    @Override
    public void started(Process process) {
        ProcessId.of(process.pid()).ifPresent(guard::jvmStarted);
        console.say("node.started", setup.node().name(), process.pid(), setup.url());
        Optional<LogWatch> log = watchLog();
        Threads.start("start-watch", () -> watchStart(process, log));
    }

    /**
     * Payara neither ends nor reports ill when the boot or the deployment fails. Now and then the
     * latter does for no reason of ours, and succeeds with the next start.
     */
    private void watchStart(Process process, Optional<LogWatch> log) {
        long begun = System.nanoTime();
        StartupProgress progress = new StartupProgress(begun);
        long end = 0;
        boolean over = false;
        while (process.isAlive() && !guard.hasConnected()) {
            long now = System.nanoTime();
            if (!over && isOver(log)) {
                over = true;
                end = now + SHOW_LIMIT.toNanos();
            }
            progress.booting("server", process.toHandle(), now);
            if (over ? now - end > 0 : progress.hasStalled(now)) {
                long took = TimeUnit.NANOSECONDS.toSeconds(now - begun);
                console.say("node.dead-start", setup.node().name(), took);
                process.destroyForcibly();
                return;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500));
        }
    }

    private Optional<LogWatch> watchLog() {
        return server.lastOfStart()
                .flatMap(
                        words -> {
                            try {
                                return Optional.of(new LogWatch(server.log(), words));
                            } catch (IOException e) {
                                unread(e);
                                return Optional.empty();
                            }
                        });
    }

    private boolean isOver(Optional<LogWatch> log) {
        try {
            return log.isPresent() && log.get().found();
        } catch (IOException e) {
            unread(e);
            return false;
        }
    }

    /** A start that fails is noticed all the same, only later. */
    private void unread(IOException e) {
        LOG.log(System.Logger.Level.DEBUG, "{0} cannot be read: {1}", server.log(), e);
    }

    @Override
    public void ended(int status) {
        guard.jvmEnded();
        long look = TimeUnit.MILLISECONDS.toNanos(20);
        while (!guard.isStopped()) {
            LockSupport.parkNanos(look);
        }
    }

    @Override
    public boolean stoppedOnRequest() {
        return new StopMarker(data.path()).isSet();
    }

    @Override
    public void waiting(int status, Duration wait) {
        lastError.show(setup.node().name().value(), status, console);
        console.say("node.restarting", setup.node().name(), status, wait.toSeconds(), server.log());
        try {
            JobRepository.setAsideIfDamaged(data.path())
                    .ifPresent(file -> console.say("node.jobs-damaged", setup.node().name(), file));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot set the job repository aside: {0}", e);
        }
    }

    @Override
    public void stop(Process process) {
        if (!guard.hasConnected()) {
            // Still booting: it has nothing to stop, and would not listen.
            process.destroyForcibly();
            return;
        }
        boolean shutdown = setup.node().handsOverOnShutdown() && OwnUnit.isHostShuttingDown();
        console.say(
                handOver || shutdown ? "node.handing-over" : "node.stopping", setup.node().name());
        if (shutdown && !handOver) {
            // A stop without a handover ends a last copy that is still running.
            if (askToStop("shutdown=true", true)
                    && !awaitIdle(process, SHUTDOWN_LIMIT)
                    && askToStop("handOver=false", false)) {
                awaitIdle(process, PARK_LIMIT);
            }
        } else if (askToStop("handOver=" + handOver, handOver)) {
            awaitIdle(process, handOver ? HAND_OVER_LIMIT : STOP_LIMIT);
        }
    }

    private boolean askToStop(String query, boolean moves) {
        try {
            String token =
                    new String(
                            SavedText.secret(Files.readAllBytes(data.tokenFile())),
                            StandardCharsets.ISO_8859_1);
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create(setup.url() + "/api/v1/node/stop?" + query))
                            .timeout(ASK_LIMIT)
                            .header("Authorization", "Bearer " + token)
                            .header("Content-Type", "application/json")
                            .POST(
                                    HttpRequest.BodyPublishers.ofString(
                                            "{\"handOver\":" + moves + "}"))
                            .build();
            HttpResponse<String> answer =
                    HttpClient.newBuilder()
                            .connectTimeout(ASK_LIMIT)
                            .build()
                            .send(request, HttpResponse.BodyHandlers.ofString());
            if (answer.statusCode() / 100 == 2) {
                return true;
            }
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the node did not stop gracefully ({0}); sending SIGTERM",
                    answer.statusCode());
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the stop request failed ({0}); sending SIGTERM",
                    e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    /**
     * Returns whether, within the limit, nothing runs for an instance or the process has ended. The
     * time that a unit takes to stop does not count.
     */
    private boolean awaitIdle(Process process, Duration limit) {
        try (ServiceManager systemd = ServiceManager.of(System.getenv())) {
            long end = System.nanoTime() + limit.toNanos();
            while (!isIdleWithin(process, Duration.ofSeconds(2))) {
                if (SlowStops.any(Clock.systemUTC())) {
                    end = System.nanoTime() + limit.toNanos();
                    systemd.extendStop(limit.plus(PARK_LIMIT).plusSeconds(15));
                } else if (System.nanoTime() - end > 0) {
                    return false;
                }
            }
            return true;
        }
    }

    private boolean isIdleWithin(Process process, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        long idleSince = 0;
        while (process.isAlive() && end - System.nanoTime() > 0) {
            long now = System.nanoTime();
            if (!guard.isIdle()) {
                idleSince = 0;
            } else if (idleSince == 0) {
                idleSince = now;
            } else if (now - idleSince > IDLE_FOR.toNanos()) {
                return true;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
        return !process.isAlive();
    }
}
