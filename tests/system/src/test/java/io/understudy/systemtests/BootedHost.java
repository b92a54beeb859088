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
 * units, configures its own network, and has two disks: one for /var/lib/understudy, and one for
 * all its other changes to the image.
 */
final class BootedHost implements Closeable {

    /** The Debian version of the hosts, unless a test chooses one. */
    static final String DEBIAN = System.getenv().getOrDefault("UNDERSTUDY_TEST_DEBIAN", "12");

    private static final int SYSTEM_MEGABYTES = 8192;

    /** Room for a dozen mirrors. Only what is written takes memory. */
    private static final int DATA_MEGABYTES = 16_384;

    /** A container's /dev lacks what a mirror needs. */
    private static final String DEVICE_NODES =
            """
            [Unit]
            DefaultDependencies=no
            Before=sysinit.target
            [Service]
            Type=oneshot
            ExecStart=-/bin/mknod /dev/fuse c 10 229
            ExecStart=/bin/sh -c 'mknod /dev/loop-control c 10 237; for n in $$(seq 0 127); do mknod /dev/loop$$n b 7 $$n; done'
            """;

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
    private final Path image;
    private final LoopDisk systemDisk;
    private final LoopDisk data;
    private Optional<SystemdHost> running = Optional.empty();
    private String shutdownOutput = "";

    private BootedHost(String name, Lab lab, Path directory, Path image) throws IOException {
        this.name = name;
        this.lab = lab;
        this.directory = directory;
        this.image = image;
        systemDisk =
                LoopDisk.mount(
                        directory.resolve("system.img"),
                        directory.resolve("system"),
                        SYSTEM_MEGABYTES);
        // In memory, or other tests' writes to this machine's disk would look like a hanging disk.
        Path dataImage = Files.createTempFile(Path.of("/dev/shm"), "understudy-data-", ".img");
        data = LoopDisk.mount(dataImage, directory.resolve("data"), DATA_MEGABYTES);
    }

    /** Built by {@code bin/install-test-tools}. */
    private static Path image(String debian) {
        return Path.of("/opt/understudy-test-tools/debian-" + debian);
    }

    /** Says why such a host cannot be made here; empty if it can. */
    static String obstacle() {
        return Files.exists(image(DEBIAN).resolve(".contents")) && Tool.exists("systemd-nspawn")
                ? ""
                : "the hosts need systemd-nspawn and "
                        + image(DEBIAN)
                        + "; run bin/install-test-tools";
    }

    /** Creates a host that is switched off, with its disks in the empty {@code directory}. */
    static BootedHost create(String name, Lab lab, Path directory, String debian)
            throws IOException {
        BootedHost host = new BootedHost(name, lab, directory, image(debian));
        try {
            host.configure();
            host.mountRoot();
            // The disks close themselves when a run is interrupted, but this mount would hold one.
            Runtime.getRuntime().addShutdownHook(new Thread(host::unmountRoot, "unmount-root"));
            return host;
        } catch (IOException | RuntimeException e) {
            try (host) {
                throw e;
            }
        }
    }

    private void configure() throws IOException {
        Path changed = systemDisk.where().resolve("changed");
        Path etc = Files.createDirectories(changed.resolve("etc/network")).getParent();
        Files.writeString(etc.resolve("hostname"), name + "\n");
        Files.writeString(etc.resolve("hosts"), "127.0.0.1 localhost\n127.0.1.1 " + name + "\n");
        Files.writeString(
                etc.resolve("network/interfaces"),
                INTERFACES.formatted(lab.device(name), Wires.address(name), Wires.GATEWAY_ADDRESS));
        Path wanted = Files.createDirectories(etc.resolve("systemd/system/sysinit.target.wants"));
        Path unit = Files.writeString(wanted.resolveSibling("device-nodes.service"), DEVICE_NODES);
        Files.createSymbolicLink(wanted.resolve(unit.getFileName()), wanted.relativize(unit));
        Files.createDirectory(systemDisk.where().resolve("work"));
        Tool.run("sync -f " + changed);
    }

    private void mountRoot() throws IOException {
        Tool.run(
                "mount -t overlay root -o lowerdir=%1$s,upperdir=%2$s/changed,workdir=%2$s/work %3$s"
                        .formatted(image, systemDisk.where(), Files.createDirectory(root())));
    }

    /** Switches off, and leaves both disks unused and without their unsynced writes. */
    private void cutPower() throws IOException {
        switchOff();
        // Unmounting the overlay would sync its disk.
        systemDisk.stopWriting();
        unmountRoot();
        Files.deleteIfExists(root());
    }

    private void unmountRoot() {
        if (Files.exists(root())) {
            Tool.run("umount --lazy " + root());
        }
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

    /**
     * Boots, and returns once the network is up. The checkout is readable at its own path, and all
     * hosts share {@code /srv/share}.
     */
    void powerOn() throws IOException {
        Path share = Files.createDirectories(directory.resolveSibling("srv-share"));
        List<String> options =
                List.of(
                        "--directory=" + root(),
                        "--network-namespace-path=" + lab.resetNetwork(name),
                        "--bind=" + data.where() + ":/var/lib/understudy",
                        "--bind=" + share + ":/srv/share",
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

    /** Cuts the power: the peer sees only silence, and both disks lose unsynced writes. */
    void losePower() throws IOException {
        cutPower();
        data.losePower();
        systemDisk.losePower();
        mountRoot();
    }

    /** Saves both disks, without the memory. A running host's writes wait during the copy. */
    void snapshot(Path saved) throws IOException {
        Files.createDirectories(saved);
        try {
            systemDisk.freeze();
            data.freeze();
            systemDisk.copyTo(saved.resolve("system.img"));
            data.copyTo(saved.resolve("data.img"));
        } finally {
            data.thawIfFrozen();
            systemDisk.thawIfFrozen();
        }
    }

    /** Cuts the power and puts the disks of a snapshot back. {@link #powerOn} boots from them. */
    void revert(Path saved) throws IOException {
        cutPower();
        data.restore(saved.resolve("data.img"));
        systemDisk.restore(saved.resolve("system.img"));
        mountRoot();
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
        try (data;
                systemDisk) {
            cutPower();
            ClusterFiles.keep(
                    data.where(),
                    directory.getParent().getFileName() + "-" + directory.getFileName());
        }
    }
}
