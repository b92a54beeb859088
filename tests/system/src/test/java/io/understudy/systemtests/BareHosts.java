package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.systemtests.lab.Lab;
import io.understudy.systemtests.lab.Tool;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Four hosts that know nothing of Understudy: each has its own files, name, network, systemd and
 * SSH, with one key that opens root's account on all of them, as a site's operators would have.
 * They start as copies of this machine, with its software, except the servers of {@link
 * #bootTwoServers}.
 */
final class BareHosts implements AutoCloseable {

    /** The host of whoever is no member. */
    static final String CLIENT = "client";

    static final Duration LIMIT = Duration.ofSeconds(60);

    /** The code that the first host shows for the others. */
    static final Pattern CODE = Pattern.compile("understudy join (\\S+)");

    static final List<String> TWO_SERVERS = List.of(Layout.ALPHA, Layout.BETA, CLIENT);

    static final List<String> NAMES = List.of(Layout.ALPHA, Layout.BETA, Layout.WITNESS, CLIENT);

    private static final String CLUSTER_PAGE = "install/cluster.md";

    /** A block of the guide and the host or hosts that its first line names. */
    private static final Pattern BLOCK =
            Pattern.compile("```sh\\n# on ([a-z, ]+)\\n(.*?)```", Pattern.DOTALL);

    /** A command that speaks to its own host's node sends nothing out. */
    private static final String ON_THE_WIRE =
            "not port 22 and not src net 127.0.0.0/8"
                    + " and not (src host 10.77.0.1 and dst host 10.77.0.1)";

    private static final String SSH =
            """
            [Unit]
            DefaultDependencies=no
            [Service]
            RuntimeDirectory=sshd
            ExecStart=/usr/sbin/sshd -D
            """;

    private final Map<String, SystemdHost> typedAt = new LinkedHashMap<>();
    private final Map<String, BootedHost> booted = new LinkedHashMap<>();
    private final Path directory;
    private final Path checkout;
    private final Lab lab;

    private BareHosts(Path directory, Path checkout, Lab lab) {
        this.directory = directory;
        this.checkout = checkout;
        this.lab = lab;
    }

    /** Says why they cannot be made here; empty if they can. */
    static Optional<String> obstacle() {
        String ssh =
                Files.isExecutable(Path.of("/usr/sbin/sshd"))
                        ? ""
                        : "the guide copies files by SSH (Debian: apt install openssh-server)";
        String apt = Files.exists(Path.of("/usr/bin/apt")) ? "" : "the guide installs with apt";
        return Stream.of(Lab.obstacle(), SystemdHost.obstacle(), BootedHost.obstacle(), ssh, apt)
                .filter(obstacle -> !obstacle.isEmpty())
                .findFirst();
    }

    static BareHosts make() throws IOException, InterruptedException {
        return make(PreparedHosts.releaseCache(), Lab.make(), NAMES);
    }

    /** Makes two servers and the client, behind a gateway. */
    static BareHosts makeTwoServers() throws IOException, InterruptedException {
        return make(PreparedHosts.releaseCache(), Lab.makeWithGateway(), TWO_SERVERS);
    }

    /** Makes three hosts at sites of their own, and the client beside their router. */
    static BareHosts makeSites(Duration roundTrip) throws IOException, InterruptedException {
        return make(PreparedHosts.releaseCache(), Lab.makeSites(roundTrip), NAMES);
    }

    /** Makes only the client and a gateway, for {@link #newServer}. */
    static BareHosts makeClient() throws IOException, InterruptedException {
        return make(
                Lab.makeWithGateway(),
                hosts -> {
                    hosts.startNew(List.of(CLIENT));
                    // radtest resolves the name of its own host.
                    hosts.type(CLIENT, "echo 10.77.0.4 client >> /etc/hosts");
                });
    }

    /** Boots two minimal servers behind a gateway, and makes the client. */
    static BareHosts bootTwoServers() throws IOException, InterruptedException {
        BareHosts hosts = makeClient();
        try {
            hosts.bootNewServers();
            return hosts;
        } catch (IOException | RuntimeException | AssertionError e) {
            hosts.close();
            throw e;
        }
    }

    /** Boots two empty servers. Those that had their names and addresses are destroyed first. */
    void bootNewServers() throws IOException {
        destroyServers();
        for (String node : Layout.NODES) {
            bootNewServer(node);
        }
    }

    /** Boots one empty server. One that had its name and address is destroyed first. */
    void bootNewServer(String node) throws IOException {
        newServer(node, BootedHost.DEBIAN).powerOn();
    }

    /** As {@link #bootNewServer}, with this Debian version, and switched off. */
    BootedHost newServer(String node, String debian) throws IOException {
        if (booted.containsKey(node)) {
            booted.remove(node).close();
        }
        Path disks = Files.createTempDirectory(directory, node + "-");
        booted.put(node, BootedHost.create(node, lab, disks, debian));
        return server(node);
    }

    private void destroyServers() throws IOException {
        try {
            closeAll(booted.values().iterator());
        } finally {
            booted.clear();
        }
    }

    /** Closes every host, also after a failure. */
    private static void closeAll(Iterator<? extends Closeable> hosts) throws IOException {
        if (hosts.hasNext()) {
            Closeable host = hosts.next();
            try (host) {
                closeAll(hosts);
            }
        }
    }

    /** Returns a server of {@link #bootTwoServers}, for its power and its disk. */
    BootedHost server(String node) {
        return booted.get(node);
    }

    /** The nodes get the class archives of the current package, and so need not build them. */
    private static BareHosts make(Path releaseCache, Lab lab, List<String> names)
            throws IOException, InterruptedException {
        return make(
                lab,
                hosts -> {
                    hosts.startNew(names);
                    Layout.NODES.forEach(
                            node -> hosts.type(node, "cp -a " + releaseCache + " /var/cache/"));
                });
    }

    /** Makes hosts without class archives. */
    static BareHosts makeEmpty(Lab lab, List<String> names)
            throws IOException, InterruptedException {
        return make(lab, hosts -> hosts.startNew(names));
    }

    /** Makes copies of the hosts that {@link #stopAndSave} has saved. Only SSH runs on them. */
    static BareHosts restore(Lab lab, List<String> names, Path saved)
            throws IOException, InterruptedException {
        return make(
                lab,
                hosts -> {
                    for (String name : names) {
                        Files.createDirectory(hosts.changes(name).getParent());
                        Tool.run("cp -a " + saved.resolve(name) + " " + hosts.changes(name));
                        hosts.start(
                                name,
                                "tar -xPf units.tar; rm units.tar; systemctl daemon-reload\n");
                    }
                });
    }

    /** Stops the copies of this machine, and saves their files with their units. */
    void stopAndSave(Path saved) {
        for (String name : List.copyOf(typedAt.keySet())) {
            type(name, "tar -cPf units.tar /etc/systemd/system /lib/systemd/system");
            typedAt.remove(name).close();
            Tool.run("cp -a " + changes(name) + " " + saved.resolve(name));
        }
    }

    private Path changes(String host) {
        return directory.resolve(host + "-files/changed");
    }

    private void startNew(List<String> names) throws IOException, InterruptedException {
        String keys = keys();
        for (String name : names) {
            start(name, keys);
        }
    }

    private void start(String name, String firstLines) throws IOException {
        Path units = Files.createDirectory(directory.resolve(name));
        Files.writeString(units.resolve("ssh.service"), SSH);
        typedAt.put(name, SystemdHost.startApart(name, units, lab.place(name)));
        type(name, firstLines + "systemctl start ssh\n");
    }

    @FunctionalInterface
    private interface Setup {
        void apply(BareHosts hosts) throws IOException, InterruptedException;
    }

    private static BareHosts make(Lab lab, Setup setup) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("understudy-guide-").toRealPath();
        BareHosts hosts = new BareHosts(directory, BuiltPackages.checkout(), lab);
        try {
            setup.apply(hosts);
            return hosts;
        } catch (IOException | RuntimeException | AssertionError e) {
            hosts.close();
            throw e;
        }
    }

    private String keys() throws IOException, InterruptedException {
        Path key = directory.resolve("key");
        Process made =
                new ProcessBuilder("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", "" + key)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        assertTrue(made.waitFor(10, TimeUnit.SECONDS) && made.exitValue() == 0, "ssh-keygen");
        return """
        mkdir -p .ssh
        chmod 700 .ssh
        cp %1$s .ssh/id_ed25519
        cp %1$s.pub .ssh/authorized_keys
        echo 'StrictHostKeyChecking accept-new' > .ssh/config
        ssh-keygen -A
        rm -f /etc/machine-id
        od -An -N16 -tx1 /dev/urandom | tr -d ' ' > /etc/machine-id
        # This machine's name server is out of their reach, and each lookup would time out.
        rm -f /etc/resolv.conf
        # The hosts have no package mirror: "apt install" only checks that a package is there.
        echo 'APT::Get::Upgrade "false";' > /etc/apt/apt.conf.d/99test
        # Indexing all manual pages of the test machine would slow each installation down.
        rm -f /var/lib/man-db/auto-update
        """
                .formatted(key);
    }

    /** Kills all processes of a host, and boots it with its files, an empty /run and only SSH. */
    void restart(String host) throws IOException {
        typedAt.remove(host).close();
        typedAt.put(host, SystemdHost.startApart(host, directory.resolve(host), lab.place(host)));
    }

    /** Their network. */
    Lab lab() {
        return lab;
    }

    /** A directory for what a test keeps; it goes with the hosts. */
    Path directory() {
        return directory;
    }

    SystemdHost at(String host) {
        return booted.containsKey(host) ? server(host).system() : typedAt.get(host);
    }

    /** Returns a node's data directory as this host sees it. */
    Path data(String host) {
        return booted.containsKey(host)
                ? server(host).dataDisk().where()
                : changes(host).resolve("var/lib/understudy");
    }

    /** How the guide's blocks of commands are typed. */
    @FunctionalInterface
    interface Typist {
        void type(String host, String lines);
    }

    /** Returns the steps that set up two nodes and a witness. */
    String guide() throws IOException {
        String witness = section(CLUSTER_PAGE, "With a witness");
        String common = section(CLUSTER_PAGE, "Without a witness");
        return common.substring(0, common.indexOf("**3."))
                + witness
                + section(CLUSTER_PAGE, "Apply a group")
                + section(CLUSTER_PAGE, "Test a switchover");
    }

    /** Returns the steps that set up two servers without a witness. */
    String twoServersGuide() throws IOException {
        return section(CLUSTER_PAGE, "Without a witness")
                + section(CLUSTER_PAGE, "Apply a group")
                + section(CLUSTER_PAGE, "Test a failover");
    }

    /** Returns a page of the manual. */
    String page(String name) throws IOException {
        return page(checkout, name);
    }

    /** Returns a page of the manual in any release's checkout. */
    static String page(Path checkout, String name) throws IOException {
        return Files.readString(checkout.resolve("docs").resolve(name));
    }

    /** Returns a section of a page, from its heading to the next one of that level. */
    String section(String page, String heading) throws IOException {
        return Pattern.compile("(?s)\n## " + Pattern.quote(heading) + "\n.*?(?=\n## |\\z)")
                .matcher(page(page))
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError(page + " has no section " + heading))
                .group();
    }

    /** Puts packages into a host's /tmp, in place of earlier ones, as a download would. */
    void download(String host, List<Path> packages) {
        type(host, "rm -f /tmp/understudy*.deb");
        packages.forEach(file -> type(host, "ln -s '" + file + "' /tmp/"));
    }

    /** Builds and installs as the guide says. */
    void install() throws IOException {
        String guide = guide();
        // The unfinished block of the setup command is not typed.
        follow(guide.substring(0, guide.indexOf("understudy setup ")), this::typeAtHome);
    }

    /** Types it; whoever is no member has the checkout. */
    void typeAtHome(String host, String lines) {
        type(host, host.equals(CLIENT) ? "cd " + checkout + "\n" + lines : lines);
    }

    /**
     * Goes through what says on which host it is typed, in its order.
     *
     * @return how many blocks there were
     */
    static int follow(String guide, Typist typist) {
        Matcher blocks = BLOCK.matcher(guide);
        int typed = 0;
        while (blocks.find()) {
            for (String host : named(blocks.group(1))) {
                typist.type(host, blocks.group(2));
            }
            typed++;
        }
        return typed;
    }

    private static List<String> named(String words) {
        List<String> named =
                NAMES.stream().filter(List.of(words.split("[, ]+"))::contains).toList();
        return named.isEmpty() ? List.of(CLIENT) : named;
    }

    /** Types it and returns what is shown. */
    String type(String host, String lines) {
        Command done = at(host).type(lines);
        assertEquals(
                0,
                done.status(),
                () -> "on " + host + ":\n" + lines + "\n" + done.output() + "\n" + log(host));
        return done.output();
    }

    /** The host is gone when somebody reads the report. */
    private String log(String host) {
        return at(host).type("find /var/lib/understudy/logs -name '*.log' -exec tail -n 30 {} +")
                .output();
    }

    /** Gives a host the unit of an installed package; its systemd starts without any. */
    void restoreUnit(String host, String unit) throws IOException {
        String text = Files.readString(Path.of("/lib/systemd/system", unit));
        type(host, "cat > /lib/systemd/system/" + unit + " <<'END'\n" + text + "\nEND\n");
        type(host, "systemctl daemon-reload");
    }

    /** Types the block that waits for the other hosts to join. */
    CompletableFuture<Void> beginSetup(String host, String lines) {
        return CompletableFuture.runAsync(() -> type(host, "exec > shown 2>&1\n" + lines));
    }

    /** Returns the join code that {@link #beginSetup} shows. */
    String awaitCode(String host) {
        return Await.value(
                "a code to join by",
                LIMIT,
                () -> at(host).type("cat shown").output(),
                () ->
                        CODE.matcher(at(host).type("cat shown").output())
                                .results()
                                .map(shown -> shown.group(1))
                                .findFirst());
    }

    /** Has alpha's host write down all that crosses its network. */
    Process listen(Path seen) throws IOException {
        List<String> command = List.of("tcpdump", "-i", "any", "-U", "-w", "-", ON_THE_WIRE);
        Process listener =
                new ProcessBuilder(lab.place(Layout.ALPHA).command(command))
                        .redirectOutput(seen.toFile())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        Await.until("tcpdump listens", LIMIT, () -> seen.toFile().length() > 0);
        return listener;
    }

    /** Keeps the logs of both nodes, for after a failure. */
    void keepLogs(String name) throws IOException {
        for (String host : List.of(Layout.ALPHA, Layout.BETA)) {
            ClusterFiles.keep(data(host), name + "-" + host);
        }
    }

    @Override
    public void close() throws IOException {
        Await.clearInterrupt();
        if (!Files.exists(directory)) {
            return;
        }
        // A lab that stayed would fail every later test, because the namespaces have fixed names.
        try (lab) {
            closeAll(
                    Stream.<Closeable>concat(typedAt.values().stream(), booted.values().stream())
                            .iterator());
            booted.clear();
            keepLogs(directory.getFileName().toString());
        }
        ClusterFiles.delete(directory);
    }
}
