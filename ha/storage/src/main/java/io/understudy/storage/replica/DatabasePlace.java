package io.understudy.storage.replica;

import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.node.NodeConfiguration.Member;
import io.understudy.core.instance.InstanceName;
import io.understudy.core.node.NodeName;
import io.understudy.core.timing.Timers;
import io.understudy.host.process.LogFile;
import io.understudy.text.Phrase;
import io.understudy.text.Phrased;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Which copy of which database an engine looks after, and where.
 *
 * @param partner tells the other node of the pair as it is now; empty for a database without a
 *     second copy
 * @param listens tells on which addresses of this host the database is to listen
 * @param peerAddresses tells the addresses from which the other node may come
 * @param passwordFor gives the password for a purpose, the same on both nodes: {@code superuser},
 *     {@code replication}, {@code application}
 * @param replicationTimeout tells the group's timer of that name
 */
public record DatabasePlace(
        InstanceName instance,
        DatabaseConfiguration database,
        Member self,
        Supplier<Optional<Member>> partner,
        Path data,
        Supplier<List<String>> listens,
        Supplier<List<String>> peerAddresses,
        Function<String, String> passwordFor,
        Supplier<Duration> replicationTimeout)
        implements Phrased {

    /** The role through which this node administers its own copy. */
    public static final String SUPERUSER = "understudy";

    /** The role through which a standby follows and asks. */
    public static final String REPLICATOR = "replicator";

    private static final Set<String> TAKEN =
            Set.of(SUPERUSER, REPLICATOR, "postgres", "template0", "template1", "public", "none");

    /**
     * Refuses names that PostgreSQL or Understudy need.
     *
     * @throws IllegalArgumentException if the database's name cannot be used
     */
    public DatabasePlace {
        String name = database.name();
        boolean reserved = TAKEN.contains(name) || name.startsWith("pg_");
        if ((reserved && database.adoption().isEmpty()) || !name.matches("[A-Za-z0-9_-]{1,63}")) {
            throw new IllegalArgumentException(
                    ("database name '%s' cannot be used: take letters, digits, _ and -, at most"
                                    + " 63, not beginning with pg_, and none of %s")
                            .formatted(name, TAKEN));
        }
    }

    /** Creates a place with the default replication timeout. */
    public DatabasePlace(
            InstanceName instance,
            DatabaseConfiguration database,
            Member self,
            Supplier<Optional<Member>> partner,
            Path data,
            Supplier<List<String>> listens,
            Supplier<List<String>> peerAddresses,
            Function<String, String> passwordFor) {
        this(
                instance,
                database,
                self,
                partner,
                data,
                listens,
                peerAddresses,
                passwordFor,
                Timers.FAST::replicationTimeout);
    }

    /** Returns a limit for a wait on the other node, given the limit that fits a LAN. */
    public Duration overLink(Duration onLan) {
        return Timers.overLink(onLan, replicationTimeout.get());
    }

    /**
     * Returns the addresses of a database on a node, for {@code listens}.
     *
     * @param moving whether it is also reached by an address that moves with the instance: it is
     *     not there yet when the database starts, so that listens on all of the host's
     * @param own the node's addresses
     */
    public static List<String> listening(boolean moving, List<String> own) {
        return moving ? List.of("*") : own;
    }

    /** Returns the place of a database that is restored: it has no peer, and listens nowhere. */
    public static DatabasePlace offline(
            InstanceName instance,
            DatabaseConfiguration database,
            NodeName node,
            Path data,
            Function<String, String> passwordFor) {
        return new DatabasePlace(
                instance,
                database,
                new Member(node, "127.0.0.1"),
                Optional::empty,
                data,
                List::of,
                List::of,
                passwordFor);
    }

    /** Returns whether the server is the site's own. */
    public boolean isAdopted() {
        return database.adoption().isPresent();
    }

    /** Returns the administrator's account. An adopted server may use the short name itself. */
    public String superuser() {
        return isAdopted() ? "understudy_admin" : SUPERUSER;
    }

    /** Returns the standby's account. */
    public String replicator() {
        return isAdopted() ? "understudy_replicator" : REPLICATOR;
    }

    /** Returns the other node of the pair, if there is one now. */
    public Optional<Member> peer() {
        return partner.get();
    }

    public String name() {
        return database.name();
    }

    public String host() {
        return self.address();
    }

    public int port() {
        return database.port();
    }

    /** Returns where the database is to listen, as PostgreSQL writes it. */
    public String listenAddresses() {
        return String.join(",", listens.get());
    }

    public Path root() {
        return data.resolve("databases").resolve(instance.value()).resolve(name());
    }

    public Path log() {
        return data.resolve("logs").resolve("database-" + instance + "-" + name() + ".log");
    }

    /** Returns the name by which a node's copy is known to the primary: stream and slot. */
    public static String standbyName(Member node) {
        return "understudy_"
                + node.name().value().toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_]", "_");
    }

    @Override
    public String toString() {
        return phrase().toString();
    }

    @Override
    public Phrase phrase() {
        return Phrase.of("heard.database", name(), instance);
    }

    /** Rotates the server's log if it has grown too large. */
    public void rotateLog() {
        try {
            LogFile.rotate(log());
        } catch (IOException e) {
            System.getLogger(DatabasePlace.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "cannot rotate " + log() + ": " + e.getMessage());
        }
    }
}
