package io.understudy.node.instance;

import io.understudy.core.database.DatabaseFacts;
import io.understudy.core.database.DatabaseRole;
import io.understudy.core.database.ReplicationMode;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers which primaries stopped answering while their commits waited for the standby. An
 * orderly stop of one would only time out, and the standby already has everything acknowledged.
 */
final class HungPrimaries {

    private final Set<String> synchronous = ConcurrentHashMap.newKeySet();
    private final Set<String> hung = ConcurrentHashMap.newKeySet();

    void observed(DatabaseFacts facts) {
        String name = facts.name();
        if (facts.role() == DatabaseRole.FAILED) {
            if (synchronous.contains(name)) {
                hung.add(name);
            }
            return;
        }
        hung.remove(name);
        boolean primary = facts.role() == DatabaseRole.PRIMARY;
        if (primary && facts.replication() == ReplicationMode.SYNCHRONOUS) {
            synchronous.add(name);
        } else if (!primary || facts.problem().isEmpty()) {
            // A primary that does not answer cannot tell its mode.
            synchronous.remove(name);
        }
    }

    boolean contains(String database) {
        return hung.contains(database);
    }

    boolean any() {
        return !hung.isEmpty();
    }
}
