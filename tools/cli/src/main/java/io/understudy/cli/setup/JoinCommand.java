package io.understudy.cli.setup;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.node.DataDirectory;
import io.understudy.cli.node.Distribution;
import io.understudy.cli.remote.NodeSetup;
import io.understudy.cluster.join.Joining;
import io.understudy.cluster.member.MemberDisk;
import io.understudy.cluster.tls.MemberTls;
import io.understudy.core.casting.Arbiter;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.NodeFile;
import io.understudy.core.join.JoinCode;
import io.understudy.core.join.JoinDoor;
import io.understudy.core.join.OpenSeat;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy join CODE}: makes this host the member that its address says it is. */
@Command(name = "join")
public final class JoinCommand implements Callable<Integer> {

    private static final int TRIES = 3;

    private final Console console;

    @Parameters(arity = "1..*", paramLabel = "CODE", descriptionKey = "CODE")
    private List<String> code;

    @Option(names = "--at", paramLabel = "ADDRESS[:PORT]")
    private String at;

    @Option(names = "--name", paramLabel = "NAME")
    private String name;

    @Option(names = "--recover")
    private boolean recover;

    @Option(names = "--time-server", paramLabel = "HOST[:PORT]")
    private String timeServer;

    @Option(names = "--no-start")
    private boolean noStart;

    @Option(names = "--directory", paramLabel = "DIR", defaultValue = "/etc/understudy")
    private Path directory;

    public JoinCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws InterruptedException {
        HostFiles files = new HostFiles(console, directory);
        files.mustBeNew();
        JoinCode meant =
                JoinCode.typed(String.join("", code))
                        .orElseThrow(() -> console.failure(ExitCode.USAGE, "join.mistyped"));
        InetSocketAddress host = host(meant);
        new HostClock(console).tell(timeServer);
        new HostFirewall(console).advise();
        try (Joining joining = knock(host, meant)) {
            OpenSeat seat = seat(joining.seats());
            if (!seat.role().equals("witness")) {
                Distribution.refuseWitnessPackage(console);
            }
            Joining.Membership told = joining.take(seat.name());
            NodeConfiguration self = NodeFile.read(told.nodeFile()).orThrow();
            ArbiterSetup protection = new ArbiterSetup(console, self);
            if (protection.uses(Arbiter.GATEWAY) && (recover || !told.files().isEmpty())) {
                protection.warnOfGateway();
            } else {
                // The seat stays free if this fails, so the same code works again.
                protection.check();
            }
            Path data = directory.resolve(self.dataDirectory());
            boolean complete = RestoredHost.receive(console, told, data);
            boolean start = !noStart && complete && HostFiles.canStart();
            if (recover && start) {
                markAsReplacement(self, data);
            }
            Path file = files.write(self.role(), NodeFile.toProperties(self), told.secret());
            console.say("join.done", seat.name(), joining.cluster());
            tell(joining, seat);
            protection.describe();
            protection.showDrill(file);
            new LinkAdvice(console, self).print();
            if (recover && !start) {
                console.say(
                        "join.recover",
                        seat.role().equals("witness") ? "witness" : "node",
                        ShellWord.of(file));
            } else if (files.start(self.role(), file, start) && recover) {
                awaitNode(NodeSetup.read(file, null, console));
            }
            return ExitCode.DONE;
        } catch (MemberTls.StrangerException e) {
            throw console.failure(ExitCode.FAILED, "join.stranger", host.getHostString());
        } catch (IOException e) {
            throw console.failure(ExitCode.UNREACHABLE, "join.none", said(host), e);
        }
    }

    /** Stores what {@code node --recover} would, so that the unit needs no option. */
    private void markAsReplacement(NodeConfiguration self, Path data) {
        try (DataDirectory opened =
                DataDirectory.open(data.toAbsolutePath(), self.name(), console)) {
            if (!MemberDisk.open(opened.path()).recover()) {
                console.say("admission.whole", self.name(), data);
            }
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "data.unusable", data, e);
        }
    }

    /** The operator's next command, such as {@code pair}, needs the node to be online. */
    private void awaitNode(NodeSetup setup) throws InterruptedException {
        if (setup.node().role() == NodeConfiguration.Role.WITNESS) {
            return;
        }
        if (!Meeting.await(setup.url())) {
            throw console.failure(ExitCode.IN_PROGRESS, "join.not-online", setup.node().name());
        }
        console.say("join.online", setup.node().name());
    }

    /** On a busy host the first try may take longer than the other end waits; the next is quick. */
    private static Joining knock(InetSocketAddress host, JoinCode meant) throws IOException {
        for (int left = TRIES - 1; ; left--) {
            try {
                return new Joining(host, meant);
            } catch (SSLException cut) {
                if (left == 0) {
                    throw cut;
                }
            }
        }
    }

    /** The files on disk count: nothing is undone because a word was lost. */
    private void tell(Joining joining, OpenSeat seat) {
        try {
            joining.done(seat.name());
        } catch (IOException lost) {
            console.say("join.unsaid");
        }
    }

    private InetSocketAddress host(JoinCode meant) {
        String written = at == null ? meant.address().orElse("") : at.strip();
        int colon = written.lastIndexOf(':');
        boolean port =
                colon > 0 && (written.indexOf(':') == colon || written.charAt(colon - 1) == ']');
        String address = (port ? written.substring(0, colon) : written).replaceAll("[\\[\\]]", "");
        String number = port ? written.substring(colon + 1) : String.valueOf(JoinDoor.USUAL_PORT);
        if (IpAddress.parse(address).isEmpty() || !number.matches("[0-9]{1,5}")) {
            throw console.failure(ExitCode.USAGE, "join.at");
        }
        return new InetSocketAddress(address, Integer.parseInt(number));
    }

    private static String said(InetSocketAddress host) {
        return IpAddress.beforePort(host.getHostString()) + ":" + host.getPort();
    }

    /** Returns the member that has an address of this host, or the one that was named. */
    private OpenSeat seat(List<OpenSeat> seats) throws IOException {
        List<IpAddress> own = OwnAddresses.all();
        List<OpenSeat> fitting =
                seats.stream()
                        .filter(
                                s ->
                                        name == null
                                                ? IpAddress.parse(s.address())
                                                        .filter(own::contains)
                                                        .isPresent()
                                                : s.name().equals(name))
                        .toList();
        if (fitting.size() == 1) {
            return fitting.get(0);
        }
        throw console.failure(
                ExitCode.FAILED,
                "join.nobody",
                own.stream().map(IpAddress::toString).collect(Collectors.joining(", ")),
                seats.stream()
                        .map(s -> s.name() + " (" + s.address() + ")")
                        .collect(Collectors.joining(", ")));
    }
}
