package io.understudy.cli.setup;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Option;

/** The options of {@code setup} for a pair without a witness. */
final class ArbiterOptions {

    /** Each is the name of an option, and of a node file key after {@code cluster.}. */
    static final List<String> KEYS =
            List.of(
                    "casting-vote",
                    "share",
                    "rclone-config",
                    "gateway",
                    "fence-agent",
                    "fence-options-file");

    @Option(names = "--share", paramLabel = "DIR|REMOTE")
    private String share;

    @Option(names = "--rclone-config", paramLabel = "FILE")
    private String rcloneConfig;

    @Option(names = "--casting-vote", paramLabel = "ARBITER")
    private String castingVote;

    @Option(names = "--gateway", paramLabel = "ADDRESS")
    private String gateway;

    @Option(names = "--fence-agent", paramLabel = "AGENT")
    private String fenceAgent;

    @Option(names = "--fence-options-file", paramLabel = "FILE")
    private String fenceOptionsFile;

    /** Returns the options that were given, by their names. */
    Map<String, String> given() {
        Map<String, String> given = new HashMap<>();
        given.put("share", share);
        given.put("rclone-config", rcloneConfig);
        given.put("casting-vote", castingVote);
        given.put("gateway", gateway);
        given.put("fence-agent", fenceAgent);
        given.put("fence-options-file", fenceOptionsFile);
        given.values().removeIf(Objects::isNull);
        return given;
    }

    /** Returns whether the options leave a share possible. */
    boolean allowShare() {
        return castingVote == null ? fenceAgent == null : castingVote.equalsIgnoreCase("share");
    }

    /** Returns the arbiter that the answers imply where none is named. */
    static String implied(Map<String, String> answers) {
        if (!answers.get("share").isEmpty()) {
            return "share";
        }
        return answers.containsKey("fence-agent") ? "fence" : "gateway";
    }
}
