package io.understudy.cli.witness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RemoteCommand;
import io.understudy.core.membership.MembershipPhase;
import io.understudy.core.view.WitnessView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code understudy cluster witness add}, {@code remove} and {@code status}. */
public final class WitnessCommands {
    private static final String PATH = "/api/v1/witness";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

    /** As long as a join code is valid. */
    private static final Duration TIMEOUT = Duration.ofHours(1);

    private WitnessCommands() {}

    private static void show(JsonNode view, Console console) {
        console.say("witness.phase." + view.path("phase").asText());
        if (view.hasNonNull("waitingFor")) {
            console.out()
                    .println(
                            "  "
                                    + NodeClient.JSON
                                            .convertValue(view, WitnessView.class)
                                            .waitingFor()
                                            .in(console.messages().locale()));
        }
        console.out().flush();
    }

    @Command(name = "status")
    public static final class Show extends RemoteCommand {
        public Show(Console console) {
            super(console);
        }

        @Override
        public Integer call() {
            JsonNode view = node.client(console).get(PATH);
            tell(view, () -> show(view, console));
            return ExitCode.DONE;
        }
    }

    abstract static class Change extends RemoteCommand {
        @Option(names = "--no-wait", descriptionKey = "witness.no-wait")
        boolean noWait;

        Change(Console console) {
            super(console);
        }

        /** Shows the progress of a change until it is complete or rolled back. */
        final int follow(NodeClient client, JsonNode begun, MembershipPhase goal) {
            long end = System.nanoTime() + TIMEOUT.toNanos();
            JsonNode view = begun;
            JsonNode shown = null;
            while (!noWait
                    && view.hasNonNull("waitingFor")
                    && !isRolledBack(view, goal)
                    && System.nanoTime() - end < 0) {
                if (!node.json() && !view.equals(shown)) {
                    show(view, console);
                    shown = view;
                }
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
                view = client.get(PATH);
            }
            if (isRolledBack(view, goal)) {
                throw console.failure(ExitCode.FAILED, "witness.rolled-back");
            }
            JsonNode last = view;
            tell(last, () -> show(last, console));
            return noWait || !last.hasNonNull("waitingFor") ? ExitCode.DONE : ExitCode.IN_PROGRESS;
        }

        private static boolean isRolledBack(JsonNode view, MembershipPhase goal) {
            MembershipPhase start =
                    goal == MembershipPhase.PAIR ? MembershipPhase.WITNESS : MembershipPhase.PAIR;
            return view.path("phase").asText().equals(start.name());
        }
    }

    @Command(name = "add")
    public static final class Add extends Change {
        @Parameters(paramLabel = "NAME@ADDRESS", descriptionKey = "witness.member")
        private String member;

        public Add(Console console) {
            super(console);
        }

        @Override
        public Integer call() {
            String[] parts = member.split("@", -1);
            if (parts.length != 2) {
                throw console.failure(ExitCode.USAGE, "witness.malformed", member);
            }
            NodeClient client = node.client(console);
            ObjectNode view =
                    (ObjectNode)
                            client.post(
                                    PATH + "/add", Map.of("name", parts[0], "address", parts[1]));
            if (view.path("phase").asText().equals(MembershipPhase.INVITED.name())) {
                String line =
                        client.post("/api/v1/invitation", Map.of("members", List.of(parts[0])))
                                .path("line")
                                .asText();
                if (node.json()) {
                    // A script needs the line before the witness can start.
                    view.put("line", line);
                    noWait = true;
                } else {
                    console.say("witness.join", parts[1], line);
                }
            }
            return follow(client, view, MembershipPhase.WITNESS);
        }
    }

    @Command(name = "remove")
    public static final class Remove extends Change {
        @Parameters(paramLabel = "NAME", descriptionKey = "NAME")
        private String name;

        @Option(names = "--casting-vote", paramLabel = "ARBITER")
        private String castingVote;

        @Option(names = "--gateway", paramLabel = "ADDRESS")
        private String gateway;

        @Option(names = "--gateway-tokens", paramLabel = "ADDRESS,ADDRESS")
        private String gatewayTokens;

        @Option(names = "--share", paramLabel = "DIR|REMOTE")
        private String share;

        @Option(names = "--fence-agent", paramLabel = "NAME")
        private String fenceAgent;

        @Option(names = "--fence-options-file", paramLabel = "FILE")
        private String fenceOptionsFile;

        public Remove(Console console) {
            super(console);
        }

        @Override
        public Integer call() {
            Map<String, String> body = new TreeMap<>();
            body.put("name", name);
            body.put("castingVote", castingVote);
            body.put("gateway", gateway);
            body.put("gatewayTokens", gatewayTokens);
            body.put("share", share);
            body.put("fenceAgent", fenceAgent);
            body.put("fenceOptionsFile", fenceOptionsFile);
            body.values().removeIf(Objects::isNull);
            // Both nodes test the arbiter before the answer.
            NodeClient client = node.client(console).waiting(Duration.ofMinutes(2));
            int exitCode =
                    follow(client, client.post(PATH + "/remove", body), MembershipPhase.PAIR);
            if (exitCode == ExitCode.DONE && !noWait && !node.json()) {
                console.say("witness.removed", name);
            }
            return exitCode;
        }
    }
}
