package io.understudy.node.configuration;

import io.understudy.cluster.configuration.Document;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.casting.Arbiter;
import io.understudy.core.config.group.GroupConfiguration;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.timing.Timers;
import java.util.List;

/**
 * The stored form of the group files. Up to format 5, a pair raised a lease below 2 s to 3 s. Such
 * a text is read as if it said so, which keeps the lease of existing groups through an upgrade.
 */
final class StoredConfiguration {

    private static final String HEADER = "# Format 6\n";

    private StoredConfiguration() {}

    static String write(List<GroupConfiguration> groups) {
        return HEADER + text(groups);
    }

    private static String text(List<GroupConfiguration> groups) {
        return YamlDocument.write(groups.stream().map(GroupFile::toTree).toList());
    }

    /** Returns the document with a text that means the same when it is applied as a file. */
    static Document read(Document stored, NodeConfiguration node) {
        return new Document(
                stored.version(),
                stored.id(),
                read(stored.text(), node),
                stored.author(),
                stored.node(),
                stored.time());
    }

    private static String read(String stored, NodeConfiguration node) {
        if (stored.startsWith(HEADER)) {
            return stored.substring(HEADER.length());
        }
        if (node.arbiter().filter(arbiter -> arbiter.kind() == Arbiter.GATEWAY).isEmpty()) {
            return stored;
        }
        List<GroupConfiguration> written = Configurations.groups(stored);
        List<GroupConfiguration> meant =
                written.stream()
                        .map(one -> one.with(one.timers().withLeastLease(Timers.USUAL_PAIR_LEASE)))
                        .toList();
        return meant.equals(written) ? stored : text(meant);
    }
}
