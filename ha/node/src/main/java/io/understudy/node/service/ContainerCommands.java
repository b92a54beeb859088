package io.understudy.node.service;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Recognises commands that start a container outside their own control group. */
final class ContainerCommands {
    private static final Set<String> ENGINES =
            Set.of(
                    "docker",
                    "docker-compose",
                    "podman",
                    "podman-compose",
                    "nerdctl",
                    "ctr",
                    "lxc",
                    "incus");
    private static final Set<String> VERBS =
            Set.of("run", "start", "restart", "up", "exec", "play");

    private ContainerCommands() {}

    /** Returns the engine that a command line uses, also behind a shell, sudo or env. */
    static Optional<String> engine(String line) {
        for (String command : line.replace("\\\n", " ").split("[;&|\n]", -1)) {
            List<String> words = List.of(command.split("[\\s'\"()]+", -1));
            for (int i = 0; i < words.size(); i++) {
                String program = words.get(i).substring(words.get(i).lastIndexOf('/') + 1);
                if (ENGINES.contains(program) && escapes(words.subList(i + 1, words.size()))) {
                    return Optional.of(program);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the engine of an OCF agent such as {@code ocf:heartbeat:docker}. */
    static Optional<String> engineOfAgent(String agent) {
        return Optional.of(agent.substring(agent.lastIndexOf(':') + 1)).filter(ENGINES::contains);
    }

    /** With {@code --cgroups=split}, Podman keeps the container below the caller's group. */
    private static boolean escapes(List<String> arguments) {
        return arguments.stream().anyMatch(VERBS::contains)
                && !String.join("=", arguments).contains("--cgroups=split");
    }
}
