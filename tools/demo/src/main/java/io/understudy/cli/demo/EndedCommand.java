package io.understudy.cli.demo;

import io.understudy.core.service.ServiceEnd;
import io.understudy.core.view.ClusterView;
import java.util.List;
import java.util.Optional;

/**
 * The command that was to run as the demo's service and does not stay: nothing gets ready by
 * waiting for it.
 *
 * @param node where it was tried
 * @param status its exit status; empty: it could not even be started
 * @param problem the node's words
 */
record EndedCommand(String node, Optional<Integer> status, String problem) {

    /** Something may be missing for the first time only. */
    private static final int ENOUGH = 2;

    static Optional<EndedCommand> in(ClusterView view) {
        return view.groups().stream()
                .flatMap(group -> group.instances().stream())
                .flatMap(instance -> instance.services().stream())
                .filter(one -> one.name().equals(DemoLayout.COMMAND) && one.problem() != null)
                .filter(EndedCommand::isTriedInVain)
                .findFirst()
                .map(
                        one ->
                                new EndedCommand(
                                        one.node(),
                                        ServiceEnd.in(one.problem()).map(ServiceEnd::status),
                                        one.problem().toString()));
    }

    private static boolean isTriedInVain(ClusterView.Service one) {
        boolean again = one.restarts() >= ENOUGH || one.endings() > ENOUGH;
        return "FAILED".equals(one.condition())
                || again && List.of("STARTING", "DOWN").contains(one.condition());
    }
}
