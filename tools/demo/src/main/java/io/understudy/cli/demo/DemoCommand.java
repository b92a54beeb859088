package io.understudy.cli.demo;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.node.Distribution;
import io.understudy.cli.node.Ports;
import io.understudy.cli.remote.NodeSetup;
import io.understudy.cli.remote.StartCommand;
import io.understudy.cli.text.Page;
import io.understudy.core.view.ClusterView;
import io.understudy.os.files.DurableFile;
import io.understudy.os.threads.Threads;
import io.understudy.presence.ejabberd.EjabberdInstallation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy demo}: a pair, with or without a witness, on loopback, in one go. */
@Command(name = "demo")
public final class DemoCommand implements Callable<Integer> {

    private static final int HIGHEST_BASE = 65535 - 100;

    private final Console console;
    private final BiFunction<ClusterView, Console, List<String>> statusScreen;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean failed;
    private volatile boolean ending;

    /** The lines of those stories that go on, for the live page. */
    private final List<Supplier<String>> stories = new ArrayList<>();

    @Option(names = "--keep", paramLabel = "DIR")
    private Path keep;

    @Option(names = "--port-base", paramLabel = "N", defaultValue = "22000")
    private int portBase;

    @Option(names = "--headless")
    private boolean headless;

    @Option(names = "--cold")
    private boolean cold;

    @Option(names = "--two-servers")
    private boolean twoServers;

    @Option(names = "--aaa")
    private boolean aaa;

    @Option(names = "--licences")
    private boolean licences;

    @Option(names = "--presence")
    private boolean presence;

    /** Tests run several demos at once. */
    @Option(names = "--network", hidden = true, defaultValue = "127.77.0")
    private String network;

    @Parameters(paramLabel = "COMMAND", arity = "0..*", descriptionKey = "demo.COMMAND")
    private List<String> command = new ArrayList<>();

    /**
     * @param statusScreen renders the state of the cluster
     */
    public DemoCommand(
            Console console, BiFunction<ClusterView, Console, List<String>> statusScreen) {
        this.statusScreen = statusScreen;
        this.console = console;
    }

    @Override
    public Integer call() {
        long began = System.nanoTime();
        if (portBase < 1 || portBase > HIGHEST_BASE) {
            throw console.failure(ExitCode.USAGE, "demo.port-base", portBase, HIGHEST_BASE);
        }
        if (aaa && cold) {
            throw console.failure(ExitCode.USAGE, "demo.aaa.cold");
        }
        if (licences && cold) {
            throw console.failure(ExitCode.USAGE, "demo.licences.cold");
        }
        if (presence && cold) {
            throw console.failure(ExitCode.USAGE, "demo.presence.cold");
        }
        if (presence && !EjabberdInstallation.isInstalled()) {
            throw console.failure(ExitCode.FAILED, "demo.presence.no-ejabberd");
        }
        Distribution distribution = Distribution.find(console);
        DemoLayout layout = layout();
        try {
            layout.write(distribution, command, cold, aaa, licences);
            if (presence) {
                new ChatLayout(layout).write(distribution, Clock.systemUTC());
            }
            checkPorts(layout);
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "demo.directory", layout.directory(), e);
        } catch (Failure e) {
            if (keep == null) {
                remove(layout);
            }
            throw e;
        }
        return run(new Demo(layout, distribution, console), began);
    }

    /** A kept demo keeps its members: its data is valid for those voters only. */
    private DemoLayout layout() {
        DemoLayout asked = new DemoLayout(directory(), network, portBase, twoServers);
        if (!Files.exists(asked.nodeFile(DemoLayout.NODES.get(0)))) {
            return asked;
        }
        boolean hasWitness = Files.exists(asked.nodeFile(DemoLayout.WITNESS));
        if (hasWitness && twoServers) {
            throw console.failure(ExitCode.USAGE, "demo.has-witness", asked.directory());
        }
        return new DemoLayout(asked.directory(), network, portBase, !hasWitness);
    }

    /** Without the environment, which could speak of another node. */
    private void checkPorts(DemoLayout layout) {
        Console plain =
                new Console(console.out(), console.err(), console.messages(), Map.of(), false);
        for (String member : layout.members()) {
            Ports.check(NodeSetup.read(layout.nodeFile(member), null, plain).node(), plain);
        }
    }

    private int run(Demo demo, long began) {
        Thread hook = Threads.create("demo-end", () -> end(demo));
        Runtime.getRuntime().addShutdownHook(hook);
        console.say(
                demo.layout().twoServers() ? "demo.starting-two" : "demo.starting",
                demo.layout().directory());
        try {
            demo.start();
            Optional<ClusterView> view = demo.makeReady();
            if (view.isPresent()) {
                ready(demo, view.get(), System.nanoTime() - began);
                if (cold && command.isEmpty()) {
                    new ColdStory(demo, console).tell(Hints.active(view.get()));
                }
                if (aaa) {
                    LoginStory logins = new LoginStory(demo.layout(), console, this::tell);
                    logins.begin();
                    logins.goOn();
                    stories.add(logins::line);
                }
                if (licences) {
                    ProductStory products = new ProductStory(demo, console, this::tell);
                    products.begin();
                    products.goOn();
                    stories.add(products::line);
                }
                if (presence) {
                    ChatStory chat = new ChatStory(demo, console, this::tell);
                    chat.start();
                    stories.add(chat::line);
                }
                watch(demo);
            }
            ended.await();
            return ExitCode.DONE;
        } catch (Failure e) {
            failed = true;
            throw e;
        } catch (IOException e) {
            failed = true;
            throw console.failure(ExitCode.FAILED, "demo.directory", demo.layout().directory(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.FAILED;
        }
    }

    /** On the live page it has a line of its own. */
    private void tell(String line) {
        if ((headless || !console.terminal()) && !ending) {
            console.out().println(line);
            console.out().flush();
        }
    }

    private void ready(Demo demo, ClusterView view, long nanos) {
        Hints hints =
                new Hints(
                        demo,
                        console.messages(),
                        StartCommand.program(console.environment()),
                        command.isEmpty());
        String seconds =
                String.format(Locale.ROOT, "%.1f", nanos / (double) TimeUnit.SECONDS.toNanos(1));
        ClusterView.Instance instance = view.groups().get(0).instances().get(0);
        boolean home = instance.home().equals(instance.active());
        String words =
                home
                        ? console.messages().text("demo.ready", seconds)
                        : console.messages()
                                .text(
                                        "demo.ready-away",
                                        seconds,
                                        instance.active(),
                                        hints.program());
        demo.rememberStartCommand();
        console.out().println("READY " + words);
        hints.look().forEach(console.out()::println);
        hints.attempts(view).forEach(console.out()::println);
        console.out().flush();
    }

    private void watch(Demo demo) throws InterruptedException {
        if (headless || !console.terminal()) {
            ended.await();
            return;
        }
        Hints hints =
                new Hints(
                        demo,
                        console.messages(),
                        StartCommand.program(console.environment()),
                        command.isEmpty());
        Page page = new Page(console);
        page.clear();
        while (!ended.await(1, TimeUnit.SECONDS)) {
            List<String> lines = new ArrayList<>();
            try {
                ClusterView view = demo.view();
                lines.addAll(statusScreen.apply(view, console));
                lines.add("");
                lines.addAll(hints.attempts(view));
                stories.forEach(story -> lines.addAll(List.of("", story.get())));
            } catch (Failure e) {
                lines.add(e.getMessage());
                lines.add(e.next());
            }
            if (!ending) {
                page.draw(lines);
            }
        }
    }

    private Path directory() {
        try {
            if (keep != null) {
                return Files.createDirectories(keep.toAbsolutePath().normalize());
            }
            Path temporary = Files.createTempDirectory("understudy-demo-");
            // The databases run as another user, which must pass through.
            return Files.setPosixFilePermissions(
                    temporary, PosixFilePermissions.fromString("rwx--x--x"));
        } catch (IOException e) {
            throw console.failure(ExitCode.FAILED, "demo.directory", keep, e);
        }
    }

    /** Runs in the hook that SIGINT and SIGTERM start, and when the command has failed. */
    private void end(Demo demo) {
        ending = true;
        console.out().println();
        console.say("demo.ending");
        demo.stop();
        boolean kept = keep != null || failed;
        if (!kept) {
            remove(demo.layout());
        }
        console.say(kept ? "demo.kept" : "demo.ended", demo.layout().directory());
        ended.countDown();
        if (!failed) {
            // Without this the exit status would be that of the signal, for an orderly end.
            Runtime.getRuntime().halt(ExitCode.DONE);
        }
    }

    private void remove(DemoLayout layout) {
        try {
            DurableFile.removeTree(layout.directory());
        } catch (IOException e) {
            console.show(console.failure(ExitCode.FAILED, "demo.directory", layout.directory(), e));
        }
    }
}
