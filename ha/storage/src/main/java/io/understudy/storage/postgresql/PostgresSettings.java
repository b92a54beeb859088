package io.understudy.storage.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.core.capacity.ConnectionBudget;
import io.understudy.core.database.PostgresRelease;
import io.understudy.core.database.ReplicationMode;
import io.understudy.storage.data.CopyDirectory;
import io.understudy.storage.data.ServerKey;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.Upstream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes PostgreSQL's settings. They live beside the copy, not in it, so that a copied directory
 * never brings the other node's along, and are written whole at every change of role.
 */
final class PostgresSettings {

    /** The application name of a standby that may have diverged. */
    static final String UNVERIFIED_NAME = "understudy-unverified";

    private static final int WAL_SENDERS = 10;

    /** PostgreSQL's own values where nothing is set. */
    private static final Map<String, Integer> USUAL =
            Map.of(
                    "max_connections",
                    100,
                    "max_worker_processes",
                    8,
                    "max_wal_senders",
                    WAL_SENDERS,
                    "max_prepared_transactions",
                    0,
                    "max_locks_per_transaction",
                    64);

    /**
     * With channel binding the password proves the primary too, and that nobody in between ends the
     * encryption. An authority that the account has in its home directory would be asked as well;
     * where none can be, none is.
     */
    private static final String ENCRYPTED =
            "sslmode=require channel_binding=require ssl_min_protocol_version=TLSv1.3"
                    + " sslrootcert=/dev/null/none";

    private final DatabasePlace place;
    private final CopyDirectory directory;
    private final OperatorSettings operators;
    private final Optional<PostgresAdoption> adoption;
    private final ServerKey key;
    private Optional<Written> written = Optional.empty();
    private volatile Map<String, Integer> started = Map.of();
    private boolean starting;
    private volatile boolean ownTimeline;
    private volatile boolean unverified;
    private volatile Optional<Upstream> follows = Optional.empty();

    /** The settings that were written last. */
    private record Written(
            String synchronousNames, String primary, String slot, long timeoutSeconds) {}

    PostgresSettings(DatabasePlace place, CopyDirectory directory) {
        this(place, directory, Optional.empty());
    }

    PostgresSettings(
            DatabasePlace place, CopyDirectory directory, Optional<PostgresAdoption> adoption) {
        this.adoption = adoption;
        this.place = place;
        this.directory = directory;
        this.operators =
                new OperatorSettings(
                        place, directory, adoption.map(PostgresAdoption::configuration));
        this.key = new ServerKey(directory, place.self().name());
    }

    /** Returns a standby's settings, which give a silent primary up before the lease has to. */
    static List<String> receiver(DatabasePlace place) {
        return List.of(
                "wal_receiver_timeout = " + timeoutSeconds(place) + "s",
                "wal_receiver_status_interval = 1s",
                "wal_retrieve_retry_interval = 200ms");
    }

    private static long timeoutSeconds(DatabasePlace place) {
        return place.replicationTimeout().get().plusMillis(999).toSeconds();
    }

    /** Returns whether the replication timeout has changed since the settings were written. */
    synchronized boolean hasOldTimeout() {
        return written.filter(last -> last.timeoutSeconds != timeoutSeconds(place)).isPresent();
    }

    /** Returns the primary that this copy was last made to follow; empty for a primary. */
    Optional<Upstream> follows() {
        return follows;
    }

    /** Returns the adoption, if the server is the site's own. */
    Optional<PostgresAdoption> adoption() {
        return adoption;
    }

    private int major() throws IOException {
        return adoption.isPresent() ? adoption.get().major() : PostgresRelease.MAJOR;
    }

    /** Returns what operators set. */
    OperatorSettings operators() {
        return operators;
    }

    Path file() {
        return directory.settings().resolve("postgresql.conf");
    }

    /** Settings of a primary: nothing of a standby's is left in them. */
    void writePrimary(ReplicationMode mode) throws IOException {
        follows = Optional.empty();
        String names =
                mode == ReplicationMode.SYNCHRONOUS
                        ? place.peer()
                                .map(peer -> "FIRST 1 (" + DatabasePlace.standbyName(peer) + ")")
                                .orElse("")
                        : "";
        write(names, "", "");
    }

    /** Settings of a standby; without an upstream it follows nobody and waits to be promoted. */
    void writeStandby(Optional<Upstream> upstream) throws IOException {
        ownTimeline &= upstream.isEmpty();
        follows = upstream;
        if (upstream.isEmpty()) {
            write("", "", "");
            return;
        }
        writePassFile(upstream.get());
        write("", connection(upstream.get()), DatabasePlace.standbyName(place.self()));
    }

    /** Makes the next starts ignore the other node's timelines, until this copy follows again. */
    void stayOnOwnTimeline() {
        ownTimeline = true;
    }

    /**
     * Sets whether this copy may have diverged. It then streams under a name that commits do not
     * wait for: a diverged standby reports the end of its own WAL as flushed, and the primary would
     * acknowledge commits up to that position. Applies from the next {@link #writeStandby}.
     */
    void setUnverified(boolean value) {
        unverified = value;
    }

    boolean isUnverified() {
        return unverified;
    }

    /** Returns this standby's name in the primary's pg_stat_replication. */
    String applicationName() {
        return unverified ? UNVERIFIED_NAME : DatabasePlace.standbyName(place.self());
    }

    String connection(Upstream upstream) throws IOException {
        return String.join(
                " ",
                "host=" + String.join(",", upstream.hosts()),
                "port=" + upstream.port(),
                "user=" + place.replicator(),
                "passfile=" + quotedForConnection(passFile()),
                "application_name=" + applicationName(),
                ENCRYPTED + (major() >= 16 ? " sslcertmode=disable" : ""),
                // For this stream only: an adopted server may have senders of the site's.
                "options='-c wal_sender_timeout=" + timeoutSeconds(place) + "s'",
                "gssencmode=disable connect_timeout=" + timeoutSeconds(place),
                "keepalives_idle=1 keepalives_interval=1 keepalives_count=3",
                "tcp_user_timeout=" + place.overLink(Sessions.TCP_TIMEOUT).toMillis());
    }

    /** Writes the same again, with what operators set by now. */
    synchronized void renew() throws IOException {
        if (written.isPresent()) {
            Written last = written.get();
            String primary = follows.isPresent() ? connection(follows.get()) : last.primary;
            write(last.synchronousNames, primary, last.slot);
        }
    }

    /** Writes the same again for a server that is about to be started. */
    synchronized void renewForStart() throws IOException {
        starting = true;
        try {
            renew();
            started = sizes();
        } finally {
            starting = false;
        }
    }

    /**
     * Returns whether the copy's log was written by a larger server than the one that was started
     * here last: it is not replayed any further, and the copy cannot be promoted.
     */
    boolean isOutgrown() {
        return copy().map(ControlFile::needs).orElse(Map.of()).entrySet().stream()
                .anyMatch(
                        need ->
                                need.getValue()
                                        > started.getOrDefault(need.getKey(), need.getValue()));
    }

    private Optional<ControlFile> copy() {
        try {
            return directory.exists()
                    ? Optional.of(ControlFile.read(directory.data()))
                    : Optional.empty();
        } catch (IOException damaged) {
            // The server that opens the copy says so.
            return Optional.empty();
        }
    }

    /**
     * Returns how large the server is to be: as operators set it, and not smaller than the one that
     * wrote what is to be replayed. So a larger size counts on the standby first, and a smaller one
     * on the primary.
     */
    private Map<String, Integer> sizes() throws IOException {
        Map<String, Integer> needs = replays() ? copy().orElseThrow().needs() : Map.of();
        Map<String, Integer> sizes = new TreeMap<>();
        for (String name : USUAL.keySet()) {
            sizes.put(name, Math.max(own(name), needs.getOrDefault(name, 0)));
        }
        return sizes;
    }

    private int own(String name) throws IOException {
        if (name.equals("max_connections") && usesConnectionBudget()) {
            return ConnectionBudget.BUNDLED_LIMIT;
        }
        int set = operators.number(name).orElse(USUAL.get(name));
        if (!name.equals("max_wal_senders")) {
            return set;
        }
        return adoption.isPresent() ? set + AdoptedSettings.EXTRA_SENDERS : WAL_SENDERS;
    }

    /**
     * An administrator's own limit applies as it is, and may be in a file that local.conf includes.
     */
    private boolean usesConnectionBudget() throws IOException {
        for (String name :
                List.of("max_connections", "include", "include_if_exists", "include_dir")) {
            if (operators.value(name).isPresent()) {
                return false;
            }
        }
        return adoption.isEmpty();
    }

    private boolean replays() throws IOException {
        Optional<ControlFile> copy = copy();
        if (copy.isEmpty()) {
            return false;
        }
        return Files.exists(directory.data().resolve("standby.signal"))
                || starting && (!copy.get().isClean() || hasPrepared());
    }

    /** Prepared transactions outlive a stop, and each needs its place. */
    private boolean hasPrepared() throws IOException {
        try (Stream<Path> prepared = Files.list(directory.data().resolve("pg_twophase"))) {
            return prepared.findAny().isPresent();
        }
    }

    private synchronized void write(String synchronousNames, String primary, String slot)
            throws IOException {
        written = Optional.of(new Written(synchronousNames, primary, slot, timeoutSeconds(place)));
        List<String> lines = new ArrayList<>();
        if (adoption.isPresent()) {
            SiteConfiguration site = adoption.get().configuration();
            lines.add("# Written by Understudy; own settings go into " + site.file() + ".");
            lines.addAll(operators.includes());
            lines.addAll(
                    new AdoptedSettings(place, operators, major())
                            .lines(site.content(), key.file(), !primary.isEmpty()));
        } else {
            lines.addAll(bundledLines());
        }
        lines.addAll(replicationLines());
        lines.add("synchronous_standby_names = '" + synchronousNames + "'");
        lines.add("primary_conninfo = " + quoted(primary));
        lines.add("primary_slot_name = '" + slot + "'");
        key.keep();
        replace(identFile(), "", "rw-r--r--");
        writeClients();
        replace(file(), String.join("\n", lines) + "\n", "rw-r--r--");
    }

    private List<String> bundledLines() throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add(
                "# Written by Understudy at every change of role; own settings go into local.conf.");
        // Before what operators set: clients may know a certificate of theirs.
        lines.add("ssl_cert_file = " + quoted(key.file().toString()));
        lines.add("ssl_key_file = " + quoted(key.file().toString()));
        // A client that has vanished is given up after two minutes. There is no tcp_user_timeout,
        // which would also end one that reads slowly.
        lines.add("tcp_keepalives_idle = 60");
        lines.add("tcp_keepalives_interval = 10");
        lines.add("tcp_keepalives_count = 6");
        // Statements fail in every failover, and may quote passwords or chat messages.
        lines.add("log_min_error_statement = panic");
        if (usesConnectionBudget()) {
            lines.add("max_connections = " + ConnectionBudget.BUNDLED_LIMIT);
        }
        lines.addAll(operators.includes());
        lines.add("listen_addresses = '" + place.listenAddresses() + "'");
        lines.add("unix_socket_directories = ''");
        lines.add("ident_file = " + quoted(identFile().toString()));
        lines.add("password_encryption = 'scram-sha-256'");
        lines.add("wal_level = replica");
        lines.add("wal_log_hints = on");
        lines.add("max_replication_slots = 10");
        lines.add("wal_keep_size = 64MB");
        lines.add("max_slot_wal_keep_size = 4GB");
        // A silent partner is given up before the lease's timers have to.
        lines.add("wal_sender_timeout = " + timeoutSeconds(place) + "s");
        lines.addAll(receiver(place));

        // In the copy's own directory: what a killed server leaves behind goes with it.
        lines.add("dynamic_shared_memory_type = mmap");
        lines.add("logging_collector = off");
        lines.add("log_destination = 'stderr'");
        lines.add("log_line_prefix = '%m [%p] %q%u@%d '");
        lines.add("lc_messages = 'C'");
        return lines;
    }

    /** What every server needs, bundled or adopted. */
    private List<String> replicationLines() throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add("ssl = on");
        lines.add("ssl_max_protocol_version = ''");
        lines.add("port = " + place.port());
        lines.add("hba_file = " + quoted(hbaFile().toString()));
        lines.add("hot_standby = on");
        lines.add("fsync = on");
        lines.add("full_page_writes = on");
        lines.add("synchronous_commit = on");
        for (Map.Entry<String, Integer> size : sizes().entrySet()) {
            if (size.getKey().equals("max_wal_senders") || size.getValue() > own(size.getKey())) {
                lines.add(size.getKey() + " = " + size.getValue());
            }
        }
        // A reader on the standby must not hold up a promotion.
        lines.add("max_standby_streaming_delay = 1s");

        lines.add("restart_after_crash = on");
        if (major() >= 14) {
            // After a crash: one call for the whole file system instead of one for each file.
            lines.add("recovery_init_sync_method = syncfs");
        }
        if (major() >= 17) {
            // Its own word would overrule what is written here.
            lines.add("allow_alter_system = off");
        }
        return lines;
    }

    /** Returns the settings that not even postgresql.auto.conf may override. */
    List<String> commandLine() throws IOException {
        List<String> forced = new ArrayList<>(RecoveryTarget.NONE);
        forced.add("recovery_target_timeline=" + (ownTimeline ? "current" : "latest"));
        if (major() < 16) {
            forced.add("promote_trigger_file=");
        }
        forced.addAll(
                List.of(
                        "config_file=" + file(),
                        "data_directory=" + directory.data(),
                        "fsync=on",
                        "synchronous_commit=on"));
        return forced;
    }

    /** Writes who may connect, and nothing else. */
    void writeClients() throws IOException {
        String rules = String.join("\n", clients()) + "\n";
        if (adoption.isPresent()) {
            rules += adoption.get().configuration().content().clientRules();
        }
        directory.replace(hbaFile(), rules.getBytes(StandardCharsets.ISO_8859_1), "rw-r--r--");
    }

    /** Who may connect: ourselves, the other node's standby, and the application as itself. */
    private List<String> clients() throws IOException {
        List<String> rules = new ArrayList<>();
        rules.add("# Written by Understudy.");
        rules.add("host all " + place.superuser() + " samehost scram-sha-256");
        for (String from : replicatorAddresses()) {
            for (String what : List.of("replication", "postgres")) {
                rules.add(
                        String.join(
                                " ", "hostssl", what, place.replicator(), from, "scram-sha-256"));
            }
        }
        if (adoption.isPresent()) {
            rules.add("host all " + place.superuser() + "," + place.replicator() + " all reject");
            return rules;
        }
        String own = "\"" + place.name() + "\"";
        rules.add("hostssl " + own + " " + own + " all scram-sha-256");
        // The other node's chat server does not encrypt while it runs the previous release.
        Set<String> unencrypted = new LinkedHashSet<>(List.of("127.0.0.0/8", "samehost"));
        unencrypted.addAll(replicatorAddresses());
        unencrypted.forEach(
                from -> rules.add(String.join(" ", "host", own, own, from, "scram-sha-256")));
        return rules;
    }

    private List<String> replicatorAddresses() throws IOException {
        if (place.peer().isEmpty()) {
            return List.of();
        }
        Set<String> from = new LinkedHashSet<>();
        for (String each : place.peerAddresses().get()) {
            InetAddress address = InetAddress.getByName(each);
            String bits = address.getAddress().length == 4 ? "/32" : "/128";
            from.add(address.getHostAddress() + bits);
            if (address.isLoopbackAddress()) {
                // On loopback the kernel sends from 127.0.0.1 whatever address is called.
                from.add("samehost");
            }
        }
        // In one order, whichever path is the better one now.
        return from.stream().sorted().toList();
    }

    private void writePassFile(Upstream upstream) throws IOException {
        String password = place.passwordFor().apply("replication");
        StringBuilder lines = new StringBuilder();
        for (String host : upstream.hosts()) {
            lines.append(host.replace(":", "\\:"))
                    .append(":" + upstream.port() + ":*:")
                    .append(place.replicator() + ":" + password + "\n");
        }
        replace(passFile(), lines.toString(), "rw-------");
    }

    private Path passFile() {
        return directory.settings().resolve("replication.pass");
    }

    static String quoted(String value) {
        return "'" + value.replace("\\", "\\\\").replace("'", "''") + "'";
    }

    private static String quotedForConnection(Path path) {
        return "'" + path.toString().replace("\\", "\\\\").replace("'", "\\'") + "'";
    }

    private Path identFile() {
        return directory.settings().resolve("pg_ident.conf");
    }

    private Path hbaFile() {
        return directory.settings().resolve("pg_hba.conf");
    }

    private void replace(Path file, String content, String permissions) throws IOException {
        directory.replace(file, content.getBytes(UTF_8), permissions);
    }
}
