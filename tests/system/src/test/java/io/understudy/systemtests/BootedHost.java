package io.understudy.systemtests;

import io.understudy.systemtests.lab.Lab;
import io.understudy.systemtests.lab.Tool;
import io.understudy.systemtests.lab.Wires;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A minimal Debian server in the lab, with a headless JRE. It boots and shuts down with all its
 * units, configures its own network, and has a file system of its own at /var/lib/understudy.
 */
final class BootedHost implements Closeable {

    /** Built by {@code bin/install-test-tools}. */
    private static final Path IMAGE = Path.of("/opt/understudy-test-tools/host-image");

    private static final int DATA_MEGABYTES = 1024;
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private static final String INTERFACES =
            """
            auto lo %1$s
            iface lo inet loopback
            iface %1$s inet static
                address %2$s/24
                gateway %3$s
            """;

    private final String name;
    private final Lab lab;
    private final Path directory;
    private final LoopDisk data;
    private Optional<SystemdHost> running = Optional.empty();
    private String shutdownOutput = "";

    private BootedHost(String name, Lab lab, Path directory, LoopDisk data) {
        this.name = name;
        this.lab = lab;
        this.directory = directory;
        this.data = data;
    }

    /** Says why such a host cannot be made here; empty if it can. */
    static String obstacle() {
        return Files.exists(IMAGE.resolve(".contents")) && Tool.exists("systemd-nspawn")
                ? ""
                : "the hosts need systemd-nspawn and " + IMAGE + "; run bin/install-test-tools";
    }

    /** Creates a host that is switched off, with its disks in the empty {@code directory}. */
    static BootedHost create(String name, Lab lab, Path directory) throws IOException {
        Path changed = directory.resolve("changed");
        Path etc = Files.createDirectories(changed.resolve("etc/network")).getParent();
        Files.writeString(etc.resolve("hostname"), name + "\n");
        Files.writeString(etc.resolve("hosts"), "127.0.0.1 localhost\n127.0.1.1 " + name + "\n");
        Files.writeString(
                etc.resolve("network/interfaces"),
                INTERFACES.formatted(lab.device(name), Wires.address(name), Wires.GATEWAY_ADDRESS));
        LoopDisk data =
                LoopDisk.mount(
                        directory.resolve("data.img"), directory.resolve("data"), DATA_MEGABYTES);
        try {
            // Without "volatile", unmounting waits until this machine's whole disk is synced.
            Tool.run(
                    "mount -t overlay root -o volatile,lowerdir=%s,upperdir=%s,workdir=%s %s"
                            .formatted(
                                    IMAGE,
                                    changed,
                                    Files.createDirectory(directory.resolve("work")),
                                    Files.createDirectory(directory.resolve("root"))));
        } catch (IOException | RuntimeException e) {
            data.close();
            throw e;
        }
        return new BootedHost(name, lab, directory, data);
    }

    /** Returns the running system; fails if the host is off. */
    SystemdHost system() {
        return running.orElseThrow(() -> new AssertionError(name + " is switched off"));
    }

    /** Returns the host's root file system as the test sees it. */
    Path root() {
        return directory.resolve("root");
    }

    /** Returns the disk at /var/lib/understudy, which a test may fill or freeze. */
    LoopDisk dataDisk() {
        return data;
    }

    /** Boots, and returns once the network is up. The checkout is readable at its own path. */
    void powerOn() throws IOException {
        List<String> options =
                List.of(
                        "--directory=" + root(),
                        "--network-namespace-path=" + lab.resetNetwork(name),
                        "--bind=" + data.where() + ":/var/lib/understudy",
                        "--bind-ro=" + BuiltPackages.checkout());
        running = Optional.of(SystemdHost.boot(name, directory, options));
        Await.until(
                "the network of " + name + " is up",
                LIMIT,
                () -> system().systemctl("list-jobs").output(),
                () -> system().property("networking", "ActiveState").equals("active"));
    }

    /** Types {@code reboot}, and returns once the network is up again. */
    void reboot() throws IOException {
        beginShutdown("reboot");
        awaitShutdown();
        powerOn();
    }

    /** Types {@code poweroff}, and returns at once. */
    void beginShutdown() {
        beginShutdown("poweroff");
    }

    /** The shutdown may end the command before it has an exit code of its own. */
    private void beginShutdown(String command) {
        shutdownOutput = system().type(command).output();
    }

    /** Waits for the end of a shutdown that has begun. */
    void awaitShutdown() throws IOException {
        SystemdHost system = system();
        Await.until(
                name + " has shut down", LIMIT, () -> shutdownOutput, () -> !system.isRunning());
        switchOff();
    }

    /** Cuts the power: the peer sees only silence, and the data disk loses unsynced writes. */
    void losePower() throws IOException {
        switchOff();
        data.losePower();
    }

    private void switchOff() throws IOException {
        if (running.isPresent()) {
            // The cable goes first, or the kernel would close the connections to the peer.
            lab.unplug(name);
            system().kill();
            // A process that waits for a frozen disk cannot end.
            data.thawIfFrozen();
            system().close();
            running = Optional.empty();
        }
    }

    /** Destroys the host with its disks, and keeps the node's logs. */
    @Override
    public void close() throws IOException {
        try (data) {
            switchOff();
            ClusterFiles.keep(
                    data.where(),
                    directory.getParent().getFileName() + "-" + directory.getFileName());
        } finally {
            Tool.run("umount --lazy " + root());
        }
    }
}
