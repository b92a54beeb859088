package io.understudy.node.database.mariadb;

import java.util.UUID;

/**
 * Names the history from which a copy stems: the adoption's ID, followed by a branch once a replica
 * with transactions of its own has been promoted. GTID positions cannot show that difference, so
 * only copies of equal lineage may follow each other.
 */
record Lineage(String id) {

    private static final String SEPARATOR = "/";

    Lineage branch() {
        return new Lineage(adoption() + SEPARATOR + UUID.randomUUID());
    }

    boolean hasAdoptionOf(Lineage other) {
        return adoption().equals(other.adoption());
    }

    private String adoption() {
        return id.split(SEPARATOR, 2)[0];
    }
}
