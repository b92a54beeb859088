package io.understudy.systemtests.lab;

import io.understudy.systemtests.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A floor of a building as it is: laptops with wpa_supplicant, each by a cable at a port of
 * hostapd, which asks the servers and has every laptop log in again each second.
 */
final class WiredFloor implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** The way in which a laptop logs in. A port carries PAP and MS-CHAPv2 in tunnels only. */
    enum LaptopMethod {
        PEAP("eap=PEAP\nphase2=\"auth=MSCHAPV2\""),
        TTLS_PAP("eap=TTLS\nphase2=\"auth=PAP\""),
        TTLS_MSCHAPV2("eap=TTLS\nphase2=\"auth=MSCHAPV2\""),
        TLS("eap=TLS\nclient_cert=\"%1$s.pem\"\nprivate_key=\"%1$s.key\""),
        MD5("eap=MD5");

        private final String settings;

        LaptopMethod(String settings) {
            this.settings = settings;
        }

        /** Returns the laptop's user, whose password is {@link LoginCrowd#PASSWORD}. */
        String user() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * A login from the port's first question until it opened.
     *
     * @param repeats how often the laptop was refused on the way
     */
    record PortLogin(LaptopMethod method, long beganNanos, Duration length, int repeats) {}

    private final Namespace device;
    private final Namespace desks;
    private final Path directory;
    private final Queue<PortLogin> logins = new ConcurrentLinkedQueue<>();
    private final Map<LaptopMethod, Thread> people = new EnumMap<>(LaptopMethod.class);
    private final List<Process> processes = new ArrayList<>();
    private final List<String> ports = new ArrayList<>();
    private boolean closed;

    /**
     * Lays the cables and switches everything on.
     *
     * @param device the host that is the switch
     * @param directory has what {@link #certify} has made
     * @param servers in the order in which they are asked
     */
    WiredFloor(Namespace device, Path directory, List<InetAddress> servers) throws IOException {
        this.device = device;
        this.directory = directory;
        desks = Namespace.make("desks");
        try {
            List<String> command = new ArrayList<>(List.of("hostapd", "-t"));
            for (LaptopMethod method : LaptopMethod.values()) {
                command.add(port(method, servers).toString());
            }
            start(
                    new ProcessBuilder(device.command(command))
                            .redirectOutput(directory.resolve("hostapd.log").toFile()));
            for (LaptopMethod method : LaptopMethod.values()) {
                Path network = network(method);
                people.put(method, new Thread(() -> work(method, network), method.user()));
                people.get(method).start();
            }
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Makes authority.pem, the servers' radius.pem and radius.key, and a laptop's own. */
    static void certify(Path directory) {
        String make =
                "openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=%1$s"
                        + " -keyout %2$s/%1$s.key -out %2$s/%1$s.pem";
        Tool.run(make.formatted("authority", directory));
        for (String name : List.of("radius", LaptopMethod.TLS.user())) {
            Tool.run(
                    (make
                                    + " -addext basicConstraints=CA:FALSE"
                                    + " -CA %2$s/authority.pem -CAkey %2$s/authority.key")
                            .formatted(name, directory));
        }
    }

    private static String cable(LaptopMethod method) {
        return "cable" + method.ordinal();
    }

    private Path port(LaptopMethod method, List<InetAddress> servers) throws IOException {
        String port = "port" + method.ordinal();
        device.ip(
                "link add %s type veth peer name %s netns %s"
                        .formatted(port, cable(method), desks.name()));
        ports.add(port);
        device.ip("link set " + port + " up");
        desks.ip("link set " + cable(method) + " up");
        StringBuilder text =
                new StringBuilder(
                        """
                        interface=%s
                        driver=wired
                        ieee8021x=1
                        eapol_version=2
                        use_pae_group_addr=1
                        eap_reauth_period=1
                        own_ip_addr=%s
                        """
                                .formatted(port, Wires.address(Wires.CLIENT)));
        if (method == LaptopMethod.PEAP) {
            // Each port of hostapd would need another number for orders, and a device has one.
            text.append(
                    "radius_das_port=3799\nradius_das_client=0.0.0.0 " + LoginCrowd.SECRET + "\n");
        }
        for (InetAddress server : servers) {
            for (String kind : List.of("auth", "acct")) {
                text.append(
                        "%1$s_server_addr=%2$s\n%1$s_server_shared_secret=%3$s\n"
                                .formatted(kind, server.getHostAddress(), LoginCrowd.SECRET));
            }
        }
        return Files.writeString(directory.resolve(port + ".conf"), text);
    }

    private Path network(LaptopMethod method) throws IOException {
        return Files.writeString(
                directory.resolve(cable(method) + ".conf"),
                """
                ap_scan=0
                network={
                key_mgmt=IEEE8021X
                eapol_flags=0
                identity="%s"
                password="%s"
                ca_cert="%s"
                %s
                }
                """
                        .formatted(
                                method.user(),
                                LoginCrowd.PASSWORD,
                                directory.resolve("authority.pem"),
                                method.settings.formatted(directory.resolve(method.user()))));
    }

    private synchronized Process start(ProcessBuilder command) throws IOException {
        if (closed) {
            throw new IOException("the floor is closed");
        }
        Process process = command.redirectErrorStream(true).start();
        processes.add(process);
        return process;
    }

    /** A laptop that is refused would rest for a minute: its user connects anew at once. */
    private void work(LaptopMethod method, Path network) {
        List<String> command =
                List.of("wpa_supplicant", "-Dwired", "-i" + cable(method), "-c" + network);
        long began = 0;
        int repeats = 0;
        try {
            for (String line = ""; line != null; repeats++) {
                Process laptop = start(new ProcessBuilder(desks.command(command)));
                try (BufferedReader said = laptop.inputReader(StandardCharsets.UTF_8)) {
                    while ((line = said.readLine()) != null && !line.contains("EAP-FAILURE")) {
                        if (line.contains("EAP-STARTED") && began == 0) {
                            began = System.nanoTime();
                        } else if (line.contains("EAP-SUCCESS") && began != 0) {
                            Duration length = Duration.ofNanos(System.nanoTime() - began);
                            logins.add(new PortLogin(method, began, length, repeats));
                            began = 0;
                            repeats = 0;
                        }
                    }
                } finally {
                    laptop.destroyForcibly();
                }
            }
        } catch (IOException e) {
            System.getLogger(WiredFloor.class.getName())
                    .log(System.Logger.Level.DEBUG, "the laptop of " + method + " is off", e);
        }
    }

    /** Waits until each laptop is in by a login that began after {@code nanos}. */
    void awaitLoginsAfter(long nanos) {
        for (LaptopMethod method : LaptopMethod.values()) {
            Await.until(
                    "the laptop with " + method + " logs in",
                    LIMIT,
                    this::lastWords,
                    () ->
                            logins.stream()
                                    .filter(login -> login.method() == method)
                                    .anyMatch(login -> login.beganNanos() - nanos > 0));
        }
    }

    private String lastWords() {
        try {
            List<String> lines = Files.readAllLines(directory.resolve("hostapd.log"));
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size()));
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Returns all logins so far. */
    Collection<PortLogin> logins() {
        return List.copyOf(logins);
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            processes.forEach(Process::destroy);
        }
        Await.until(
                "switch and laptops are off",
                LIMIT,
                () ->
                        processes.stream().noneMatch(Process::isAlive)
                                && people.values().stream().noneMatch(Thread::isAlive));
        // With the namespace they would go some time later, and the next floor needs their names.
        ports.forEach(port -> device.ip("link delete " + port));
        desks.remove();
    }
}
