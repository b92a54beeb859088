package io.understudy.cli.arbiter;

import io.understudy.cli.CommandGroup;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeSetup;
import io.understudy.cluster.log.PendingAudit;
import io.understudy.core.casting.Arbiter;
import io.understudy.core.config.node.ArbiterSettings;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.parse.ConfigSyntax;
import io.understudy.host.arbiter.ArbiterCheck;
import io.understudy.host.arbiter.FenceAgent;
import io.understudy.host.arbiter.FenceDrill;
import io.understudy.host.arbiter.FenceFiles;
import io.understudy.host.arbiter.Share;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code understudy cluster arbiter check}, {@code prepare} and {@code drill}. */
public final class ArbiterCommands {
    private ArbiterCommands() {}

    /** Returns the command with its subcommands. */
    public static CommandLine create(Console console) {
        return new CommandLine(new CommandGroup())
                .addSubcommand(new Check(console))
                .addSubcommand(new Prepare(console))
                .addSubcommand(new Drill(console));
    }

    abstract static class Local implements Callable<Integer> {
        final Console console;

        @Option(
                names = "--config",
                paramLabel = "FILE",
                defaultValue = "/etc/understudy/node.properties")
        private Path config;

        @Option(names = "--data", paramLabel = "DIR")
        private Path data;

        Local(Console console) {
            this.console = console;
        }

        abstract void run(NodeSetup setup, ArbiterSettings settings) throws IOException;

        @Override
        public final Integer call() {
            NodeSetup setup = NodeSetup.read(config, data, console);
            try {
                run(
                        setup,
                        setup.node()
                                .arbiter()
                                .orElseThrow(
                                        () -> console.failure(ExitCode.FAILED, "arbiter.none")));
                return ExitCode.DONE;
            } catch (PhrasedIOException e) {
                throw new Failure(
                        ExitCode.FAILED, Phrase.cause(e).in(console.messages().locale()), "");
            } catch (IOException e) {
                throw console.failure(ExitCode.FAILED, "arbiter.data", setup.data(), e);
            }
        }

        static void audit(NodeSetup setup, String command, String outcome) throws IOException {
            new PendingAudit(Instant.now(), System.getProperty("user.name"), command, outcome)
                    .store(setup.data());
        }

        final Failure lacks(String key) {
            return console.failure(ExitCode.FAILED, "arbiter.lacks", config, key);
        }

        final FenceAgent agent(ArbiterSettings settings) throws PhrasedIOException {
            if (settings.fenceAgent().isEmpty()) {
                throw lacks("cluster.fence-agent");
            }
            return FenceFiles.agent(settings);
        }
    }

    @Command(name = "check")
    static final class Check extends Local {
        Check(Console console) {
            super(console);
        }

        @Override
        void run(NodeSetup setup, ArbiterSettings settings) throws IOException {
            ArbiterCheck.run(setup.node())
                    .ifPresent(
                            device -> console.say("setup.device", device.address(), device.mac()));
            if (settings.kind() == Arbiter.FENCE) {
                new FenceDrill(setup.data()).requirePassed(agent(settings));
            }
            console.say("arbiter.works", ConfigSyntax.of(settings.kind()));
        }
    }

    @Command(name = "prepare")
    static final class Prepare extends Local {
        Prepare(Console console) {
            super(console);
        }

        @Override
        void run(NodeSetup setup, ArbiterSettings settings) throws IOException {
            Share share = Share.of(setup.node(), 0).orElseThrow(() -> lacks("cluster.share"));
            share.prepare();
            share.check();
            console.say("arbiter.prepared", settings.share().orElseThrow());
        }
    }

    @Command(name = "drill")
    static final class Drill extends Local {
        private static final int CONNECT_MILLIS = 2_000;

        @Option(names = "--yes")
        private boolean yes;

        Drill(Console console) {
            super(console);
        }

        @Override
        void run(NodeSetup setup, ArbiterSettings settings) throws IOException {
            NodeConfiguration node = setup.node();
            NodeConfiguration.Member peer = node.otherVoter();
            FenceAgent agent = agent(settings);
            if (!yes) {
                throw console.failure(ExitCode.USAGE, "arbiter.drill.confirm", peer.name());
            }
            // A running node fences its silent peer within this time, and would undo an earlier
            // "on".
            Duration offTime =
                    Arbiter.FENCE.leastLease(settings.fenceTimeInForce()).plusSeconds(15);
            String command = "arbiter drill " + peer.name();
            audit(setup, command, "BEGUN");
            try {
                new FenceDrill(setup.data())
                        .run(
                                agent,
                                () -> listens(peer.address(), node.peerPort()),
                                () -> {
                                    if (listens(node.address(), node.peerPort())) {
                                        console.say(
                                                "arbiter.drill.off",
                                                peer.name(),
                                                offTime.toSeconds());
                                        pause(offTime);
                                    }
                                });
            } catch (IOException e) {
                audit(setup, command, "FAILED");
                throw e;
            }
            audit(setup, command, "DONE");
            console.say("arbiter.drill.passed", peer.name());
        }

        private static void pause(Duration time) {
            try {
                Thread.sleep(time.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private static boolean listens(String address, int port) {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(address, port), CONNECT_MILLIS);
                return true;
            } catch (IOException silent) {
                return false;
            }
        }
    }
}
