package io.understudy.cluster.member;

import io.understudy.cluster.document.SavedFile;
import io.understudy.core.config.node.NodeConfiguration.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** The members' addresses as the node file has them now, which may differ from the start. */
public record NodeFileAddresses(Path file, Map<String, String> environment) {

    /** Reads the file. One that is unreadable or has errors contains nobody. */
    public boolean contains(Member member) {
        try {
            return SavedFile.node(file, environment)
                    .value()
                    .filter(node -> node.members().contains(member))
                    .isPresent();
        } catch (IOException unreadable) {
            return false;
        }
    }
}
