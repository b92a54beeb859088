package io.understudy.systemtests;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What the launcher of a test's node starts. */
public enum NodeServer {
    /** The real node and REST API without Batch, JPA, Hazelcast, mail, metrics and health. */
    PLAIN,

    /** The app server, as shipped. */
    PAYARA;

    /** With this system property set to {@code true}, all nodes run on Payara. */
    private static final String PAYARA_ONLY = "understudy.payara";

    /** The plain node writes it beside its node file. */
    private static final String UNSUPPORTED_LOG = "unsupported.log";

    /** Returns the distribution whose launcher starts this server. */
    BuiltDistribution in(BuiltDistribution built) throws IOException {
        return isPayara() ? built : PlainDistribution.of(built);
    }

    /** Returns whether a cluster on this server will do for a test that asks for another. */
    public boolean satisfies(NodeServer wanted) {
        return isPayara() || wanted == PLAIN;
    }

    private boolean isPayara() {
        return this == PAYARA || Boolean.getBoolean(PAYARA_ONLY);
    }

    /** Describes what the nodes whose files are in a directory were asked for and do not have. */
    static Optional<String> unsupportedUse(Path directory) {
        Path log = directory.resolve(UNSUPPORTED_LOG);
        if (!Files.exists(log)) {
            return Optional.empty();
        }
        try {
            List<String> uses = Files.readAllLines(log).stream().distinct().toList();
            return Optional.of(
                    String.join("; ", uses) + ". Run this test class on NodeServer.PAYARA.");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
