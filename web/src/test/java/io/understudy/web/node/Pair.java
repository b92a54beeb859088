package io.understudy.web.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.understudy.core.view.ClusterView;
import io.understudy.json.Json;
import java.util.List;
import java.util.stream.IntStream;

/** States of alpha and beta, with a witness, as a node tells them to its pages. */
public final class Pair {

    private static final ObjectMapper JSON =
            Json.builder()
                    .build()
                    .configure(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, false);

    private static final String MEMBER =
            """
            {"name": "%s", "role": "%s", "address": "10.77.0.%d", "contact": "%s",
             "sinceMillis": 190000, "meanResponseMillis": 0.6, "jitterMillis": 0.1, "voter": true,
             "version": "1", "seat": true, "removed": false, "paths": []}
            """;

    private static final String GROUP =
            """
            {"name": "campus", "assignment": "ACTIVE_STANDBY", "failover": "AUTOMATIC",
             "fallback": "MANUAL", "onQuorumLoss": "STOP", "nodes": ["alpha", "beta"],
             "states": [
               {"node": "alpha", "state": "NORMAL", "reason": "NORMAL", "advice": "normal",
                "gravity": "GOOD", "adviceGravity": "GOOD"},
               {"node": "beta", "state": "NORMAL", "reason": "NORMAL", "advice": "normal",
                "gravity": "GOOD", "adviceGravity": "GOOD"}],
             "timers": {"lease": "5 s"}, "instances": [%s]}
            """;

    /** Blanks: name, who serves it or null, gravity, situation, who could take it over. */
    private static final String INSTANCE =
            """
            {"name": "%1$s", "home": "alpha", "backup": "beta", "assigned": %2$s, "holder": %2$s,
             "active": %2$s, "epoch": 7, "leaseLeftMillis": 3200, "phase": "ACTIVE",
             "reason": "NORMAL", "protection": "SYNCHRONOUS", "inSync": ["alpha", "beta"],
             "promotableNode": "%5$s", "promotable": true, "promotableReasons": [],
             "waiting": [], "files": [],
             "addresses": ["10.77.0.10/24"], "takeover":
               {"expectedMillis": 1100, "longestMillis": 5000, "lossless": true, "measuredMoves": 1},
             "addressStates": [{"address": "10.77.0.10", "node": %2$s, "sinceMillis": 100,
               "reached": "CONFIRMED", "by": "witness", "mac": "02:00:00:00:00:01"}],
             "actions": [
               {"kind": "SWITCHOVER", "offered": true, "why": "yes-switchover"},
               {"kind": "FAILOVER", "offered": true, "why": "yes-failover"},
               {"kind": "FALLBACK", "offered": false, "why": "no-already-there"},
               {"kind": "RECOVER", "offered": false, "why": "no-nothing-to-recover"},
               {"kind": "RESYNC", "offered": true, "why": "yes-resync"}],
             "services": [
               {"name": "desk", "node": "alpha", "critical": true, "condition": "RUNNING",
                "restarts": 0, "pid": 4711, "mode": "AUTOMATIC", "use": {"cpuPercent": 1.5,
                "started": "2026-01-01T00:00:00Z", "memoryBytes": 40000000}},
               {"name": "desk", "node": "beta", "critical": true, "condition": "STOPPED",
                "restarts": 0, "mode": "AUTOMATIC"}],
             "databases": [
               {"name": "tickets", "engine": "POSTGRESQL", "node": "alpha", "role": "PRIMARY",
                "replication": "SYNCHRONOUS", "standbyAttached": true, "version": "16.4"},
               {"name": "tickets", "engine": "POSTGRESQL", "node": "beta", "role": "STANDBY",
                "replication": "SYNCHRONOUS", "lagBytes": 0, "position": "0/3000060"}],
             "headline": {"situation": "%4$s", "gravity": "%3$s", "instance": "%1$s",
               "what": {"key": "what.%4$s", "text": "%1$s.", "values":
                 {"instance": "%1$s", "active": %2$s, "other": "%5$s", "home": "alpha",
                  "gone": "alpha", "seen": "beta", "service": "desk"}},
               "sinceMillis": 720000, "why": {"key": "why.normal", "text": "Why."},
               "next": {"key": "advice.normal", "text": "Next."}}}
            """;

    private Pair() {}

    private static <T> T read(String json, Class<T> type) {
        try {
            return JSON.readValue(json, type);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(json, e);
        }
    }

    /** Returns the three, with beta as it is heard: HEARD, SILENT or GONE. */
    public static List<ClusterView.Member> members(String beta) {
        return List.of(
                read(MEMBER.formatted("alpha", "PRIMARY", 1, "SELF"), ClusterView.Member.class),
                read(MEMBER.formatted("beta", "SECONDARY", 2, beta), ClusterView.Member.class),
                read(MEMBER.formatted("witness", "WITNESS", 3, "HEARD"), ClusterView.Member.class));
    }

    /** Returns an instance that {@code active} serves, or nobody where that is null. */
    public static String instance(String name, String active, String gravity, String situation) {
        String served = active == null ? "null" : '"' + active + '"';
        String other = "beta".equals(active) ? "alpha" : "beta";
        return INSTANCE.formatted(name, served, gravity, situation, other);
    }

    /** Returns a group with these instances, each as {@link #instance} tells it. */
    public static List<ClusterView.Group> group(String... instances) {
        return List.of(read(GROUP.formatted(String.join(",", instances)), ClusterView.Group.class));
    }

    /** Returns a group that alpha runs alone. */
    public static List<ClusterView.Group> standAlone() {
        String group = GROUP.replace("[\"alpha\", \"beta\"]", "[\"alpha\"]");
        String instance = instance("nms", "alpha", "GOOD", "normal");
        return List.of(read(group.formatted(instance), ClusterView.Group.class));
    }

    /** Returns so many instances that are well. */
    public static String[] many(int number) {
        return IntStream.rangeClosed(1, number)
                .mapToObj(i -> instance("nms-" + i, "alpha", "GOOD", "normal"))
                .toArray(String[]::new);
    }
}
