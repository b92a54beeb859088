package io.understudy.part.settings;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The ports on which a service, its node and its database listen. A service reserves each of its
 * ports here while it reads its settings, so that a clash is refused with both keys named.
 */
public final class ListenPorts {

    private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::", "0:0:0:0:0:0:0:0");

    /** The transport protocol of a port. */
    public enum Protocol {
        TCP,
        UDP
    }

    /**
     * @param addresses empty for all addresses of the host
     */
    private record Listener(String key, Protocol protocol, List<String> addresses, int port) {

        boolean clashesWith(Listener other) {
            return port == other.port
                    && protocol == other.protocol
                    && (isWildcard()
                            || other.isWildcard()
                            || addresses.stream().anyMatch(other.addresses::contains));
        }

        boolean isWildcard() {
            return addresses.isEmpty() || addresses.stream().anyMatch(WILDCARDS::contains);
        }
    }

    private final List<Listener> listeners = new ArrayList<>();

    /**
     * @param environment the service's; without a node's variables no port is taken at first
     */
    public ListenPorts(Map<String, String> environment) {
        for (String entry : environment.getOrDefault("UNDERSTUDY_NODE_PORTS", "").split(",", -1)) {
            String[] words = entry.split(" ", -1);
            if (words.length == 4) {
                String key = words[0] + " in the node file";
                Protocol protocol = Protocol.valueOf(words[1]);
                listeners.add(
                        new Listener(key, protocol, List.of(words[2]), Integer.parseInt(words[3])));
            }
        }
        String host = environment.get("UNDERSTUDY_DATABASE_1_HOST");
        String port = environment.get("UNDERSTUDY_DATABASE_1_PORT");
        if (host != null && port != null) {
            String key = "the database's port in the group file";
            listeners.add(new Listener(key, Protocol.TCP, List.of(host), Integer.parseInt(port)));
        }
    }

    /** Returns whether a TCP port is unused on all addresses. */
    public boolean isFree(int port) {
        return clash(new Listener("", Protocol.TCP, List.of(), port)).isEmpty();
    }

    /**
     * Reserves a port and returns it.
     *
     * @param key the setting that gives the port
     * @param addresses where the service listens; empty for all addresses of the host
     * @throws IllegalArgumentException if the port is taken
     */
    public int reserve(String key, Protocol protocol, Collection<String> addresses, int port) {
        Listener wanted = new Listener(key, protocol, List.copyOf(addresses), port);
        Optional<Listener> other = clash(wanted);
        if (other.isPresent()) {
            throw new IllegalArgumentException(
                    "%s and %s both use %s port %d; set %s to a free port on both nodes"
                            .formatted(key, other.get().key(), protocol, port, key));
        }
        listeners.add(wanted);
        return port;
    }

    private Optional<Listener> clash(Listener wanted) {
        return listeners.stream().filter(wanted::clashesWith).findFirst();
    }
}
