package io.understudy.cli.presence;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import io.understudy.cli.remote.RestPath;
import io.understudy.cli.text.Durations;
import io.understudy.core.view.OperationView;
import io.understudy.presence.view.PresenceGroup;
import io.understudy.presence.view.PresenceServer;
import io.understudy.presence.view.PresenceState;
import io.understudy.presence.view.SessionCount;
import io.understudy.presence.view.UserHome;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The steps by which a presence server is emptied, upgraded and taken back. All that they have done
 * is in the pair, so a command that was broken off goes on when it is given again.
 */
final class ServerUpgrade {

    private static final Duration LOOK = Duration.ofMillis(250);
    private static final Duration ASK_AGAIN = Duration.ofSeconds(2);
    private static final Pattern PASSING =
            Pattern.compile("\\[(NOT_IN_SYNC|PEER_NOT_READY|OPERATION_UNDER_WAY)]");
    private static final Duration MOVE_LIMIT = Duration.ofMinutes(3);

    /** Longer than the longest {@code stop-limit}, which waves may take. */
    private static final Duration WAVES_LIMIT = Duration.ofMinutes(65);

    /** A client that knows only this node's own address comes back each time. */
    private static final Duration STRAGGLERS = Duration.ofSeconds(5);

    /** Longer than the presence service lets the upgrade command take. */
    private static final Duration UPGRADE_LIMIT = Duration.ofMinutes(35);

    private final Console console;
    private final NodeClient client;
    private final boolean talks;

    /**
     * Prepares the steps.
     *
     * @param talks whether progress is shown
     */
    ServerUpgrade(Console console, NodeClient client, boolean talks) {
        this.console = console;
        this.client = client;
        this.talks = talks;
    }

    /**
     * Upgrades each server of the asked node's group, one that is drained already first; returns
     * how things stand then.
     */
    JsonNode upgradeAll() {
        List<PresenceGroup> others = otherGroups();
        List<PresenceServer> servers =
                state().servers().stream()
                        .filter(
                                one ->
                                        others.stream()
                                                .noneMatch(
                                                        group ->
                                                                group.nodes().contains(one.node())))
                        .sorted(Comparator.comparing(one -> !one.drained()))
                        .toList();
        for (PresenceServer server : servers) {
            drain(server.node());
            upgrade(server.node());
            takeBack(server.node());
        }
        others.forEach(group -> say("users.upgrade-next", group.name(), group.nodes().get(0)));
        return client.get(UserCommands.PRESENCE);
    }

    /** Returns the groups whose instances the asked node cannot move. */
    private List<PresenceGroup> otherGroups() {
        List<PresenceGroup> groups = state().groups();
        if (groups.size() < 2) {
            return List.of();
        }
        String asked = client.get("/api/v1/cluster").path("node").asText();
        return groups.stream().filter(group -> !group.nodes().contains(asked)).toList();
    }

    private void requireOwnGroup(String node) {
        for (PresenceGroup group : otherGroups()) {
            if (group.nodes().contains(node)) {
                throw console.failure(ExitCode.FAILED, "users.other-group", node, group.name());
            }
        }
    }

    /** Moves a node's homes to the other one, and waits for its clients to leave. */
    JsonNode drain(String node) {
        requireOwnGroup(node);
        say("users.draining", node);
        client.change("PUT", UserCommands.server(node) + "/drain", Map.of());
        state().homes().forEach(home -> move(home.name(), place -> !place.equals(node)));
        await(node, MOVE_LIMIT, one -> one.report().serves().isEmpty());
        int left = -1;
        long end = System.nanoTime() + MOVE_LIMIT.toNanos();
        for (long calm = System.nanoTime();
                left != 0
                        && System.nanoTime() - calm < STRAGGLERS.toNanos()
                        && System.nanoTime() - end < 0;
                pause()) {
            SessionCount sessions = server(node).report().sessions();
            if (sessions.active() + sessions.inactive() != left) {
                left = sessions.active() + sessions.inactive();
                say("users.sessions-left", node, left);
            }
            calm = sessions.going() > 0 ? System.nanoTime() : calm;
        }
        return client.get(UserCommands.PRESENCE);
    }

    private void upgrade(String node) {
        say("users.upgrading", node);
        client.post(UserCommands.server(node) + "/upgrade", Map.of());
        PresenceServer server = await(node, UPGRADE_LIMIT, one -> !one.upgrading());
        if (!server.upgradeTrouble().isEmpty()) {
            throw console.failure(
                    ExitCode.FAILED, "users.upgrade-failed", node, server.upgradeTrouble());
        }
        say("users.upgraded", node, server.report().version());
    }

    /** Ends the draining, and brings the node's own homes back. */
    JsonNode takeBack(String node) {
        requireOwnGroup(node);
        client.delete(UserCommands.server(node) + "/drain");
        boolean alone = state().servers().size() == 1;
        await(node, MOVE_LIMIT, one -> one.works() && (alone || one.report().linked()));
        List<String> own =
                state().homes().stream()
                        .filter(home -> home.node().equals(node))
                        .map(UserHome::name)
                        .toList();
        own.forEach(home -> move(home, node::equals));
        await(node, MOVE_LIMIT, one -> one.report().serves().containsAll(own));
        // The last wave is counted by then.
        LockSupport.parkNanos(ASK_AGAIN.toNanos());
        return client.get(UserCommands.PRESENCE);
    }

    /**
     * Switches an instance over unless it is on a wanted node. The cluster says where it is,
     * because a chat server reports its homes late. A node that has just handed over needs a moment
     * until it can take over again.
     */
    private void move(String instance, Predicate<String> wanted) {
        if (wanted.test(nodeOf(instance))) {
            return;
        }
        say("users.moving", instance);
        long end = System.nanoTime() + MOVE_LIMIT.toNanos();
        for (Optional<String> refused = tryMove(instance);
                refused.isPresent();
                // The operation that was under way may have moved it.
                refused = wanted.test(nodeOf(instance)) ? Optional.empty() : tryMove(instance)) {
            if (!PASSING.matcher(refused.get()).find() || System.nanoTime() - end > 0) {
                throw console.failure(ExitCode.FAILED, "users.not-moved", instance, refused.get());
            }
            LockSupport.parkNanos(ASK_AGAIN.toNanos());
        }
    }

    /** Returns the node that holds an instance or is to start it; empty for an unknown instance. */
    private String nodeOf(String instance) {
        for (JsonNode group : client.get("/api/v1/cluster").path("groups")) {
            for (JsonNode one : group.path("instances")) {
                if (one.path("name").asText().equals(instance)) {
                    return one.path("holder").asText(one.path("assigned").asText());
                }
            }
        }
        return "";
    }

    /** Returns why it has not moved, with the code of that. */
    private Optional<String> tryMove(String instance) {
        long end = System.nanoTime() + WAVES_LIMIT.toNanos();
        JsonNode answer;
        try {
            answer =
                    client.post(
                            RestPath.ofInstance(instance) + "/switchover",
                            Map.of("comment", "understudy chat"));
        } catch (Failure refusal) {
            return Optional.of(refusal.getMessage());
        }
        OperationView operation = client.as(answer, OperationView.class);
        long nextWord = System.nanoTime() + ASK_AGAIN.toNanos();
        while (operation.state().equals("RUNNING") && System.nanoTime() - end < 0) {
            pause();
            operation =
                    client.as(
                            client.get(RestPath.ofOperation(operation.id())), OperationView.class);
            if (System.nanoTime() - nextWord > 0) {
                nextWord = System.nanoTime() + ASK_AGAIN.toNanos();
                sayGoing();
            }
        }
        String code = operation.code() == null ? "" : " [" + operation.code() + "]";
        return operation.state().equals("DONE")
                ? Optional.empty()
                : Optional.of(operation.words().message() + code);
    }

    private void sayGoing() {
        try {
            state().servers().stream()
                    .filter(one -> one.report().sessions().going() > 0)
                    .forEach(
                            one ->
                                    say(
                                            "users.sessions-left",
                                            one.node(),
                                            one.report().sessions().going()));
        } catch (Failure databaseMoves) {
            // The operation says how it ends.
        }
    }

    private PresenceServer await(String node, Duration limit, Predicate<PresenceServer> wanted) {
        for (long end = System.nanoTime() + limit.toNanos(); System.nanoTime() - end < 0; pause()) {
            PresenceServer server = server(node);
            if (wanted.test(server)) {
                return server;
            }
        }
        throw console.failure(
                ExitCode.FAILED, "users.late", node, Durations.show(limit.toMillis()));
    }

    private PresenceServer server(String node) {
        return state().servers().stream()
                .filter(one -> one.node().equals(node))
                .findFirst()
                .orElseThrow(
                        () ->
                                console.failure(
                                        ExitCode.FAILED, "users.late", node, Durations.show(0)));
    }

    private PresenceState state() {
        return client.as(client.get(UserCommands.PRESENCE), PresenceState.class);
    }

    private static void pause() {
        LockSupport.parkNanos(LOOK.toNanos());
    }

    private void say(String key, Object... values) {
        if (talks) {
            console.say(key, values);
            console.out().flush();
        }
    }
}
