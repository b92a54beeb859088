package io.understudy.cli.show;

import io.understudy.cli.Console;
import io.understudy.cli.ExitCode;
import io.understudy.cli.Failure;
import io.understudy.cli.remote.NodeClient;
import io.understudy.core.recovery.EventCode;
import io.understudy.core.view.ClusterView;
import io.understudy.text.Messages;
import io.understudy.text.Nearest;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/**
 * The names that a search for events may ask for. Nothing is found for a misspelt one, which would
 * look as if nothing had happened.
 */
final class EventNames {

    private static final String EVENT = "event.";

    /** More are no help in a terminal: the nearest is named alone. */
    private static final int MOST_LISTED = 20;

    private final Console console;

    EventNames(Console console) {
        this.console = console;
    }

    /** Refuses a severity that there is not. */
    void checkSeverities(List<String> wanted) {
        check(
                "severity",
                wanted,
                Arrays.stream(EventCode.Severity.values()).map(Enum::name).toList());
    }

    /**
     * Refuses names of which neither the cluster nor this version knows; to be asked when nothing
     * was found, as what is gone from the cluster may still be in its log.
     */
    void check(List<String> instances, List<String> nodes, List<String> codes, NodeClient client) {
        check(
                "code",
                codes,
                Messages.in(Locale.ENGLISH).keys().stream()
                        .filter(key -> key.startsWith(EVENT))
                        .map(key -> key.substring(EVENT.length()))
                        .toList());
        if (instances.isEmpty() && nodes.isEmpty()) {
            return;
        }
        ClusterView view = client.as(client.get("/api/v1/cluster"), ClusterView.class);
        check(
                "instance",
                instances,
                view.groups().stream()
                        .flatMap(group -> group.instances().stream())
                        .map(ClusterView.Instance::name)
                        .toList());
        check("node", nodes, view.members().stream().map(ClusterView.Member::name).toList());
    }

    private void check(String kind, List<String> wanted, Collection<String> known) {
        for (String name : wanted) {
            if (known.stream().noneMatch(name.strip()::equalsIgnoreCase)) {
                throw unknown(kind, name, known);
            }
        }
    }

    private Failure unknown(String kind, String name, Collection<String> known) {
        String list =
                known.size() <= MOST_LISTED
                        ? String.join(", ", known)
                        : Nearest.to(name, known).orElse("");
        return new Failure(
                ExitCode.USAGE,
                console.messages().text("events.unknown-" + kind, name),
                list.isEmpty()
                        ? console.messages().text("events.unknown.none")
                        : console.messages().text("events.unknown.next", list));
    }
}
