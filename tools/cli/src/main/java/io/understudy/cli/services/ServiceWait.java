package io.understudy.cli.services;

import com.fasterxml.jackson.databind.JsonNode;
import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** Follows a service after a change. */
final class ServiceWait {

    private static final Duration POLL = Duration.ofMillis(500);

    /** Tests are audited, so they are repeated less often. */
    private static final Duration RETEST = Duration.ofSeconds(3);

    /** A node restarts a service that fails, so only a lasting failure ends the wait. */
    private static final Duration FAILURE_LIMIT = Duration.ofSeconds(45);

    private static final Duration REPLICA_LIMIT = Duration.ofSeconds(60);

    private final Console console;
    private final NodeClient client;
    private final String service;
    private final String path;
    private final boolean verbose;
    private final long deadline;

    ServiceWait(
            Console console, NodeClient client, String service, Duration limit, boolean verbose) {
        this.console = console;
        this.client = client;
        this.service = service;
        this.path = ServiceCommand.PATH + "/" + service;
        this.verbose = verbose;
        this.deadline = System.nanoTime() + limit.toNanos();
    }

    JsonNode state() {
        return client.get(path);
    }

    /** Waits until the service answers a test request on each node, and returns the results. */
    JsonNode untilTested() {
        say("services.waiting", service);
        long lastWithoutFailure = System.nanoTime();
        while (true) {
            JsonNode state = state();
            List<String> states = state.path("nodes").findValuesAsText("state");
            boolean failing = states.contains("FAILED") || states.contains("UNREACHABLE");
            List<String> details = lines(state.path("nodes"), "state");
            Duration pause = POLL;
            if (!failing && state.path("state").asText().equals("RUNNING")) {
                JsonNode tests = client.post(path + "/test", Map.of());
                if (allPassed(tests)) {
                    if (verbose) {
                        lines(tests, "").forEach(line -> console.out().println("  " + line));
                    }
                    say("services.running", service);
                    return tests;
                }
                failing = true;
                details = lines(tests, "");
                pause = RETEST;
            }
            long now = System.nanoTime();
            if (!failing) {
                lastWithoutFailure = now;
            } else if (now - lastWithoutFailure > FAILURE_LIMIT.toNanos()) {
                throw failure(ExitCode.FAILED, "services.failed", state, details);
            }
            pauseOrGiveUp(pause, state, details);
        }
    }

    /** Waits for the standby's replica, and only warns if that takes long. */
    JsonNode untilRedundant() {
        long end = System.nanoTime() + REPLICA_LIMIT.toNanos();
        JsonNode state = state();
        while (!state.path("redundant").asBoolean() && state.path("nodes").size() > 1) {
            if (System.nanoTime() - end > 0 || System.nanoTime() - deadline > 0) {
                say("services.not-redundant");
                break;
            }
            LockSupport.parkNanos(POLL.toNanos());
            state = state();
        }
        return state;
    }

    /** Waits until no reachable node runs the service. */
    JsonNode untilStopped() {
        JsonNode state = state();
        while (!state.path("nodes").isEmpty()) {
            pauseOrGiveUp(POLL, state, lines(state.path("nodes"), "state"));
            state = state();
        }
        say("services.stopped", service);
        return state;
    }

    private void pauseOrGiveUp(Duration pause, JsonNode state, List<String> details) {
        if (System.nanoTime() - deadline > 0) {
            throw failure(ExitCode.IN_PROGRESS, "services.in-progress", state, details);
        }
        LockSupport.parkNanos(pause.toNanos());
    }

    private Failure failure(int exitCode, String key, JsonNode state, List<String> details) {
        Failure texts = console.failure(exitCode, key, service, state.path("instance").asText());
        return new Failure(exitCode, texts.getMessage(), texts.next(), details);
    }

    static boolean allPassed(JsonNode tests) {
        return !tests.findValuesAsText("passed").contains("false");
    }

    /** Returns a line for each node, with its detail or else with the given field. */
    static List<String> lines(JsonNode nodes, String fallback) {
        List<String> lines = new ArrayList<>();
        for (JsonNode node : nodes) {
            String detail = node.path("detail").asText();
            lines.add(
                    node.path("node").asText()
                            + ": "
                            + (detail.isEmpty() ? node.path(fallback).asText() : detail));
        }
        return lines;
    }

    private void say(String key, Object... arguments) {
        if (verbose) {
            console.say(key, arguments);
        }
    }
}
