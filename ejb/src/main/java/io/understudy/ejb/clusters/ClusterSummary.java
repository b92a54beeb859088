package io.understudy.ejb.clusters;

import io.understudy.core.state.Gravity;
import io.understudy.core.view.ClusterView;
import io.understudy.core.view.Headline;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * One cluster in the overview of clusters.
 *
 * @param local whether it is the cluster that answers
 * @param checking whether there is no recent result yet
 * @param headline the worst that its nodes report; null if none answered, or it has no instance
 * @param consoles its registered URLs; empty for the local cluster
 */
public record ClusterSummary(
        String name,
        boolean local,
        boolean checking,
        Gravity gravity,
        Headline headline,
        List<ClusterConsole> consoles) {

    /** Why a URL gave no status. */
    public enum ConsoleError {
        UNREACHABLE,
        UNTRUSTED,
        TOKEN_REFUSED,
        REDIRECTED,
        NOT_READY,
        BAD_ANSWER
    }

    /** A registered URL; {@code error} is null unless its last check failed. */
    public record ClusterConsole(String url, ConsoleError error) {}

    /** The result of asking one URL. */
    record Answer(String url, ConsoleError error, Headline headline) {}

    static ClusterSummary ofLocal(ClusterView view) {
        return new ClusterSummary(
                view.cluster(),
                true,
                false,
                gravityOf(view.headline()),
                view.headline(),
                List.of());
    }

    static ClusterSummary pending(RegisteredCluster cluster) {
        return new ClusterSummary(
                cluster.name(),
                false,
                true,
                Gravity.BUSY,
                null,
                cluster.urls().stream().map(url -> new ClusterConsole(url, null)).toList());
    }

    /** A URL that fails is a warning, and an alarm if no other one answers. */
    static ClusterSummary of(String name, List<Answer> answers) {
        Headline worst =
                answers.stream()
                        .map(Answer::headline)
                        .filter(Objects::nonNull)
                        .max(Comparator.comparing(ClusterSummary::gravityOf))
                        .orElse(null);
        Gravity gravity =
                answers.stream().allMatch(answer -> answer.error() != null)
                        ? Gravity.ALARM
                        : answers.stream()
                                .map(answer -> gravityOf(answer.headline()))
                                .max(Comparator.naturalOrder())
                                .orElseThrow();
        return new ClusterSummary(
                name,
                false,
                false,
                gravity,
                worst,
                answers.stream()
                        .map(answer -> new ClusterConsole(answer.url(), answer.error()))
                        .toList());
    }

    /** A gravity that only a later release knows counts as an alarm. */
    private static Gravity gravityOf(Headline headline) {
        return headline == null
                ? Gravity.WARN
                : Stream.of(Gravity.values())
                        .filter(known -> known.name().equals(headline.gravity()))
                        .findFirst()
                        .orElse(Gravity.ALARM);
    }
}
