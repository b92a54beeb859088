package io.understudy.cli.setup;

import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.parse.ConfigSyntax;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
                    "gateway-tokens",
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

    @Option(names = "--gateway-tokens", paramLabel = "ADDRESS,ADDRESS")
    private String gatewayTokens;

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
        given.put("gateway-tokens", gatewayTokens);
        given.put("fence-agent", fenceAgent);
        given.put("fence-options-file", fenceOptionsFile);
        given.values().removeIf(Objects::isNull);
        return given;
    }

    /** Returns whether the options leave a share possible. */
    boolean allowShare() {
        return castingVote == null ? fenceAgent == null : castingVote.equalsIgnoreCase("share");
    }

    /** Returns the option that is meant by what was typed in place of a gateway that failed. */
    static Optional<String> optionFor(String typed) {
        if (typed.equalsIgnoreCase("operator")) {
            return Optional.of("casting-vote");
        }
        if (IpAddress.parse(typed).isPresent()) {
            return Optional.of("gateway");
        }
        if (typed.matches("[0-9.]+ *, *[0-9.]+")) {
            return Optional.of("gateway-tokens");
        }
        return Optional.of("share").filter(option -> isShare(typed));
    }

    static boolean isShare(String typed) {
        boolean mounted = typed.startsWith("/") && !typed.startsWith("//");
        return mounted || ConfigSyntax.isRcloneRemote(typed);
    }

    /** Returns the arbiter that the answers imply where none is named. */
    static String implied(Map<String, String> answers) {
        if (!answers.get("share").isEmpty()) {
            return "share";
        }
        return answers.containsKey("fence-agent") ? "fence" : "gateway";
    }
}
