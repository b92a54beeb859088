package io.understudy.core.capacity;

import java.util.Map;
import java.util.stream.Collectors;

/**
 * The connections of one database server.
 *
 * @param limit how many may be open before an ordinary user is refused
 * @param maxConnections the server's setting, which may include a reserve for administrators
 * @param byClient by user, host and program; may be empty while the server has room
 */
public record ConnectionUsage(
        int used, int limit, int maxConnections, Map<String, Integer> byClient) {

    static final int LOW_PERCENT = 85;

    private static final int HYSTERESIS_PERCENT = 5;
    private static final int LISTED_CLIENTS = 3;

    /** How close a server is to its limit. */
    public enum Level {
        NORMAL,
        LOW,
        EXHAUSTED
    }

    public ConnectionUsage {
        byClient = Map.copyOf(byClient);
    }

    /** Returns the level. It falls later than it rises, so that an alarm does not flap. */
    public Level level(Level before) {
        // The last connection is not reliably free: the node's own checks come and go.
        int spare = 1 + (before == Level.EXHAUSTED ? limit * HYSTERESIS_PERCENT / 100 : 0);
        if (limit - used <= spare) {
            return Level.EXHAUSTED;
        }
        int percent = LOW_PERCENT - (before == Level.NORMAL ? 0 : HYSTERESIS_PERCENT);
        return used * 100 >= limit * percent ? Level.LOW : Level.NORMAL;
    }

    /** Returns the clients with the most connections, such as {@code app@10.0.0.7: 80}. */
    public String largestClients() {
        return byClient.entrySet().stream()
                .sorted(
                        Map.Entry.<String, Integer>comparingByValue()
                                .reversed()
                                .thenComparing(Map.Entry.comparingByKey()))
                .limit(LISTED_CLIENTS)
                .map(client -> client.getKey().replaceAll("\\p{C}", "?") + ": " + client.getValue())
                .collect(Collectors.joining(", "));
    }
}
