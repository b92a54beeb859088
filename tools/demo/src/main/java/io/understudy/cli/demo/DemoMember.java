package io.understudy.cli.demo;

import io.understudy.cli.Console;
import io.understudy.cli.node.Distribution;
import io.understudy.cli.node.StartupProgress;
import io.understudy.cli.remote.StartCommand;
import io.understudy.host.guard.Registry;
import io.understudy.host.process.StopMarker;
import io.understudy.os.threads.Threads;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * One launcher of the demo as a child process: started again when it dies, ended with the demo. The
 * launcher reads its end of a pipe, so it ends even if the demo is killed.
 */
final class DemoMember {

    private static final long RESTART_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long CLEAR_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_SERVER_STARTS = 4;

    private final Set<Long> serversSeen = new HashSet<>();
    private final String name;
    private final DemoLayout layout;
    private final Console console;
    private final List<String> command;
    private final Thread keeper;
    private Process process;
    private boolean stopping;

    DemoMember(String name, DemoLayout layout, Distribution distribution, Console console) {
        this.console = console;
        this.name = name;
        this.layout = layout;
        this.command = new ArrayList<>(Distribution.ownSession());
        command.add(Distribution.java());
        command.addAll(distribution.commandOptions());
        command.addAll(
                List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:-UsePerfData",
                        "-Xshare:auto",
                        "-Xmx48m",
                        "-D" + Distribution.PROPERTY + "=" + distribution.home(),
                        "-cp",
                        distribution.commandClassPath(),
                        StartCommand.MAIN,
                        name.equals(DemoLayout.WITNESS) ? "witness" : "node",
                        "--config",
                        layout.nodeFile(name).toString(),
                        "--of-demo"));
        this.keeper = Threads.create("demo-" + name, this::keep);
    }

    String name() {
        return name;
    }

    /** Starts the launcher and the thread that starts it again. */
    void start() throws IOException {
        launch();
        keeper.start();
    }

    private synchronized Process launch() throws IOException {
        if (stopping) {
            return null;
        }
        process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(layout.launcherLog(name).toFile()))
                        .start();
        return process;
    }

    private synchronized Process current() {
        return process;
    }

    private void keep() {
        try {
            Process running = current();
            while (running != null) {
                running.waitFor();
                LockSupport.parkNanos(RESTART_NANOS);
                awaitStartRequest();
                running = launch();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            System.getLogger(DemoMember.class.getName())
                    .log(System.Logger.Level.ERROR, "the launcher of " + name + " is lost", e);
        }
    }

    /** A node that an operator stopped stays stopped until its marker is removed. */
    private void awaitStartRequest() {
        StopMarker marker = new StopMarker(layout.data(name));
        if (marker.isSet() && !isStopping()) {
            console.say("demo.member-stopped", name, ShellWord.of(marker.file()));
        }
        while (marker.isSet() && !isStopping()) {
            LockSupport.parkNanos(RESTART_NANOS);
        }
    }

    private synchronized boolean isStopping() {
        return stopping;
    }

    /** Counts the CPU time of its server process, which is still booting, as progress. */
    void recordBoot(StartupProgress progress) {
        serverProcess()
                .flatMap(ProcessHandle::of)
                .ifPresent(server -> progress.booting(name, server, System.nanoTime()));
    }

    /**
     * Returns the launcher's last lines if it has exited or its server keeps crashing, else
     * nothing. To be polled during the start.
     */
    Optional<String> problem() throws IOException {
        serverProcess().ifPresent(serversSeen::add);
        if (current().isAlive() && serversSeen.size() <= MAX_SERVER_STARTS) {
            return Optional.empty();
        }
        List<String> lines = Files.readAllLines(layout.launcherLog(name));
        return Optional.of(
                String.join("\n", lines.subList(Math.max(0, lines.size() - 5), lines.size())));
    }

    /** Returns the number of the server process: the second line of the guard's registry. */
    Optional<Long> serverProcess() {
        try {
            List<String> lines = Files.readAllLines(registryFile());
            return lines.size() < 2
                    ? Optional.empty()
                    : Optional.of(Long.parseLong(lines.get(1).split(" ")[0]));
        } catch (IOException notYet) {
            return Optional.empty();
        }
    }

    /** Asks the launcher to stop in good order; returns at once. */
    synchronized void askToStop() {
        stopping = true;
        if (process != null) {
            process.destroy();
        }
    }

    /**
     * Waits for the end, and enforces it after the limit: afterwards nothing of this member runs.
     */
    void awaitEnd(long limitNanos) throws InterruptedException {
        Process last = current();
        if (last == null) {
            return;
        }
        if (!last.waitFor(limitNanos, TimeUnit.NANOSECONDS)) {
            last.destroyForcibly();
            last.waitFor(5, TimeUnit.SECONDS);
        }
        new Registry(registryFile()).clearRemnants(CLEAR_NANOS);
    }

    private Path registryFile() {
        return layout.data(name).resolve("run").resolve("processes");
    }
}
