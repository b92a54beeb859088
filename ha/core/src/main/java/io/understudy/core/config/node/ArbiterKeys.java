package io.understudy.core.config.node;

import io.understudy.core.casting.Arbiter;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.parse.ConfigSyntax;
import io.understudy.core.config.parse.Problem;
import io.understudy.core.time.DurationText;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Reads and writes the node file's keys for a pair without a witness. */
final class ArbiterKeys {

    private static final String KIND = "cluster.casting-vote";
    private static final String GATEWAY = "cluster.gateway";
    private static final String TOKENS = "cluster.gateway-tokens";
    static final String SHARE = "cluster.share";
    static final String RCLONE_CONFIG = "cluster.rclone-config";
    static final String FENCE_AGENT = "cluster.fence-agent";
    static final String FENCE_OPTIONS = "cluster.fence-options-file";
    private static final String FENCE_TIME = "cluster.fence-time";
    private static final String START_ALONE = "cluster.start-alone-after";
    static final List<String> ALL =
            List.of(
                    KIND,
                    GATEWAY,
                    TOKENS,
                    SHARE,
                    RCLONE_CONFIG,
                    FENCE_AGENT,
                    FENCE_OPTIONS,
                    FENCE_TIME,
                    START_ALONE);

    private static final Duration LEAST_WAIT = Duration.ofSeconds(10);

    /** The lease that follows from it is still below the longest one. */
    private static final Duration LONGEST_FENCE_TIME = Duration.ofMinutes(4);

    private final Map<String, String> given;
    private final List<Problem> problems;

    ArbiterKeys(Map<String, String> given, List<Problem> problems) {
        this.given = given;
        this.problems = problems;
    }

    /** Returns the value of a key as it is written; empty text if it is not set. */
    static String written(NodeConfiguration node, String key) {
        return node.arbiter().flatMap(settings -> written(settings, key)).orElse("");
    }

    private static Optional<String> written(ArbiterSettings settings, String key) {
        return switch (key) {
            case KIND -> Optional.of(ConfigSyntax.of(settings.kind()));
            case GATEWAY -> settings.gateway();
            case TOKENS -> Optional.of(String.join(",", settings.gatewayTokens()));
            case SHARE -> settings.share();
            case RCLONE_CONFIG -> settings.rcloneConfig();
            case FENCE_AGENT -> settings.fenceAgent();
            case FENCE_OPTIONS -> settings.fenceOptionsFile();
            case FENCE_TIME -> settings.fenceTime().map(DurationText::format);
            case START_ALONE -> settings.startAloneAfter().map(DurationText::format);
            default -> throw new IllegalArgumentException(key);
        };
    }

    /** Returns the settings if there are two members. With more, none of the keys may be set. */
    Optional<ArbiterSettings> read(List<NodeConfiguration.Member> members) {
        if (members.size() > 2) {
            ALL.stream()
                    .filter(key -> value(key).isPresent())
                    .forEach(
                            key ->
                                    problems.add(
                                            new Problem(
                                                    key,
                                                    Phrase.of("only-two-members"),
                                                    Phrase.of("remove-arbiter-key"))));
        }
        if (members.size() != 2) {
            return Optional.empty();
        }
        Arbiter kind =
                parse(
                                KIND,
                                "no-arbiter",
                                Phrase.of("write-or", "gateway, share, operator", "fence"),
                                text ->
                                        Arrays.stream(Arbiter.values())
                                                .filter(
                                                        known ->
                                                                known.name().equalsIgnoreCase(text))
                                                .findFirst())
                        .orElse(Arbiter.GATEWAY);
        if (kind == Arbiter.SHARE) {
            require(SHARE, "/mnt/quorum");
        } else if (kind == Arbiter.FENCE) {
            require(FENCE_AGENT, "fence_ipmilan");
            require(FENCE_OPTIONS, "/etc/understudy/fence.options");
        }
        Optional<String> gateway =
                parse(
                        GATEWAY,
                        "no-gateway-address",
                        Phrase.of("write-gateway-address"),
                        text ->
                                IpAddress.parse(text)
                                        .filter(IpAddress::isHost)
                                        .map(IpAddress::toString)
                                        .filter(
                                                address ->
                                                        members.stream()
                                                                .noneMatch(
                                                                        m ->
                                                                                m.address()
                                                                                        .equals(
                                                                                                address))));
        Optional<Duration> startAlone =
                parse(
                        START_ALONE,
                        "is-plain",
                        Phrase.of("write-start-alone", DurationText.format(LEAST_WAIT)),
                        text ->
                                DurationText.parse(text)
                                        .filter(wait -> wait.compareTo(LEAST_WAIT) >= 0));
        return Optional.of(
                new ArbiterSettings(
                        kind,
                        gateway,
                        tokens(members),
                        share(),
                        path(RCLONE_CONFIG),
                        value(FENCE_AGENT),
                        path(FENCE_OPTIONS),
                        fenceTime(),
                        startAlone));
    }

    private List<String> tokens(List<NodeConfiguration.Member> members) {
        Function<String, Optional<List<String>>> parser =
                text -> {
                    String[] written = text.split(",", -1);
                    List<String> usable =
                            Arrays.stream(written)
                                    .flatMap(one -> IpAddress.parse(one.strip()).stream())
                                    .filter(one -> one.isHost() && !one.isV6())
                                    .map(IpAddress::toString)
                                    .filter(
                                            one ->
                                                    members.stream()
                                                            .noneMatch(
                                                                    m -> m.address().equals(one)))
                                    .distinct()
                                    .toList();
                    return Optional.of(usable)
                            .filter(two -> written.length == 2 && two.size() == 2);
                };
        return parse(TOKENS, "is-plain", Phrase.of("write-gateway-tokens"), parser)
                .orElse(List.of());
    }

    private Optional<String> share() {
        return parse(
                SHARE,
                "not-from-root",
                Phrase.of("write-share"),
                text ->
                        Optional.of(text)
                                .filter(s -> s.startsWith("/") || ConfigSyntax.isRcloneRemote(s)));
    }

    private Optional<Duration> fenceTime() {
        return parse(
                FENCE_TIME,
                "is-plain",
                Phrase.of(
                        "write-fence-time",
                        DurationText.format(Arbiter.DEFAULT_FENCE_TIME),
                        DurationText.format(LONGEST_FENCE_TIME)),
                text ->
                        DurationText.parse(text)
                                .filter(time -> time.compareTo(Arbiter.DEFAULT_FENCE_TIME) >= 0)
                                .filter(time -> time.compareTo(LONGEST_FENCE_TIME) <= 0));
    }

    private Optional<String> path(String key) {
        return parse(
                key,
                "not-from-root",
                Phrase.of("write-absolute-path"),
                text -> Optional.of(text).filter(path -> path.startsWith("/")));
    }

    private void require(String key, String example) {
        if (value(key).isEmpty()) {
            problems.add(
                    new Problem(
                            key, Phrase.of("missing"), Phrase.of("add-line", key + "=" + example)));
        }
    }

    private <T> Optional<T> parse(
            String key, String problem, Phrase fix, Function<String, Optional<T>> parser) {
        Optional<T> parsed = value(key).flatMap(parser);
        if (parsed.isEmpty()) {
            value(key)
                    .ifPresent(
                            text -> problems.add(new Problem(key, Phrase.of(problem, text), fix)));
        }
        return parsed;
    }

    private Optional<String> value(String key) {
        return Optional.ofNullable(given.get(key)).filter(text -> !text.isEmpty());
    }
}
