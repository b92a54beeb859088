package io.understudy.storage.mariadb;

import io.understudy.storage.adoption.AdoptedServer;
import java.io.IOException;
import java.util.UUID;

/**
 * Names the history from which a copy stems: the adoption's ID, followed by a branch once a replica
 * with transactions of its own has been promoted, or a primary has reset its binary log. GTID
 * positions cannot show that difference, so only copies of equal lineage may follow each other.
 */
record Lineage(String id) {

    private static final String SEPARATOR = "/";

    /** Durably gives a copy a new lineage, so that the other copy is rebuilt before it follows. */
    static void branch(AdoptedServer host) throws IOException {
        host.mark(host.directory().data(), new Lineage(host.id()).branch().id());
    }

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
