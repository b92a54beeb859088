package io.understudy.systemtests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.understudy.core.view.AlarmView;
import io.understudy.core.view.ClusterView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Takes the command out of an alarm's next step, and runs it word for word. */
record Advice(Cluster cluster, AlarmView alarm) {

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Pattern COMMAND = Pattern.compile("understudy ([^)]+)");

    /** Waits until a node lists an alarm whose next step contains {@code words}. */
    static Advice await(Cluster cluster, String node, String words) {
        return Await.value(
                node + " advises: " + words,
                LIMIT,
                () -> alarms(cluster, node).toString(),
                () ->
                        alarms(cluster, node).stream()
                                .flatMap(List::stream)
                                .filter(
                                        alarm ->
                                                alarm.hiddenBy() == null
                                                        && alarm.next().text().contains(words))
                                .findFirst()
                                .map(alarm -> new Advice(cluster, alarm)));
    }

    /** Runs the first command of the next step on a node, and returns its output. */
    String followOn(String node) {
        return run(cluster, node, alarm.next().text());
    }

    /** Runs the first command in a text, requires that it succeeds, and returns its output. */
    static String run(Cluster cluster, String node, String text) {
        Matcher command = COMMAND.matcher(text);
        assertTrue(command.find(), () -> "no command in: " + text);
        return WokenReader.run(cluster, node, command.group(1).split(" "));
    }

    /** Waits until neither node lists an alarm about the instance. */
    static void awaitNoAlarm(Cluster cluster) {
        for (String node : Layout.NODES) {
            Await.until(
                    "the alarms clear on " + node,
                    LIMIT,
                    () -> alarms(cluster, node).toString(),
                    () ->
                            alarms(cluster, node)
                                    .filter(
                                            all ->
                                                    all.stream()
                                                            .noneMatch(
                                                                    alarm ->
                                                                            Layout.INSTANCE.equals(
                                                                                    alarm
                                                                                            .instance())))
                                    .isPresent());
        }
    }

    private static Optional<List<AlarmView>> alarms(Cluster cluster, String node) {
        return cluster.status(node).map(ClusterView::alarms);
    }
}
