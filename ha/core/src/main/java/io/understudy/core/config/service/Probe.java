package io.understudy.core.config.service;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The health check of a service. */
public sealed interface Probe {

    /** How often a systemd unit is probed by default. Its process is watched more often. */
    Duration UNIT_INTERVAL = Duration.ofSeconds(5);

    /** A protocol whose request and answer are built in. */
    enum Preset {
        SMTP,
        IMAP,
        DNS,
        LDAP,
        REDIS,
        MQTT
    }

    /**
     * A request is answered over TCP or UDP.
     *
     * @param send the request, with the escapes of {@link EscapedBytes}; a server may speak first
     * @param expect what the answer contains, written likewise; empty for any answer
     * @param preset replaces both
     */
    record Exchange(
            Tcp target,
            boolean udp,
            Optional<String> send,
            Optional<String> expect,
            Optional<Preset> preset)
            implements Probe {}

    /** A TCP connection to {@code host:port} opens. */
    record Tcp(String host, int port) implements Probe {}

    /**
     * A GET of {@code url} (http) answers with a status from 200 to 399, and with the expected
     * text.
     */
    record Http(String url, Optional<String> expect) implements Probe {

        public Http(String url) {
            this(url, Optional.empty());
        }
    }

    /** A command ends with exit status 0; run without a shell. */
    record Command(List<String> command) implements Probe {
        public Command {
            command = List.copyOf(command);
        }
    }

    /**
     * A query through JDBC succeeds.
     *
     * @param url without user and password; they would be shown
     * @param user empty: none
     * @param passwordFile its first line is the password; read anew at each connection
     * @param query must not fail; what it answers does not matter
     */
    record Jdbc(String url, Optional<String> user, Optional<String> passwordFile, String query)
            implements Probe {}

    /**
     * A file can be written and forced to the disk that holds {@code directory}. Watched on both
     * nodes at all times.
     *
     * @param directory absolute, or counted from the node's data directory
     * @param warning percentage of used space from which there is a warning event
     * @param serious the same, serious
     * @param critical the same, critical; a volume so full still works until a write fails
     */
    record Volume(String directory, int warning, int serious, int critical) implements Probe {
        /** Default for {@link #warning()}. */
        public static final int WARNING = 75;

        /** Default for {@link #serious()}. */
        public static final int SERIOUS = 85;

        /** Default for {@link #critical()}. */
        public static final int CRITICAL = 95;

        /** The shortest default interval; each check starts two processes. */
        public static final Duration SHORTEST = Duration.ofMillis(250);

        /** Returns a volume probe with the default thresholds. */
        public static Volume of(String directory) {
            return new Volume(directory, WARNING, SERIOUS, CRITICAL);
        }

        /**
         * Returns the default check interval: that of the group, shortened to fit four checks into
         * the delay, because a failure is detected up to one interval late.
         *
         * @param usual the group's interval
         * @param delay how long the volume may be down before a failover
         * @return at least {@link #SHORTEST}, or {@code usual} if that is less
         */
        public static Duration interval(Duration usual, Duration delay) {
            Duration quarter = delay.dividedBy(4);
            Duration wanted = quarter.compareTo(SHORTEST) < 0 ? SHORTEST : quarter;
            return wanted.compareTo(usual) < 0 ? wanted : usual;
        }
    }

    /** The process is running. This is the default probe. */
    record Alive() implements Probe {}
}
