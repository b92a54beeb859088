package io.understudy.core.metric;

import java.util.List;

/**
 * Every metric of a node. The names follow the customs of Prometheus: the unit is part of the name,
 * counters end with {@code total}. docs/reference/metrics.md is made from this table.
 */
public enum Metric {
    NODE_UP("understudy_node_up", "0 or 1", "1: this application runs a node"),
    ALARMS(
            "understudy_alarms",
            "alarms",
            "open alarms of the cluster that are neither silenced nor hidden, for `WARNING` and `ALARM`",
            "severity"),
    ALARM(
            "understudy_alarm_open",
            "alarms",
            "open alarms with that code and state; absent if there is none",
            "code",
            "severity",
            "state"),
    REDUNDANT(
            "understudy_redundant",
            "0 or 1",
            "1: failover still works after the loss of any one voting member"),
    ALONE(
            "understudy_casting_alone",
            "0 or 1",
            "1: this node holds the casting vote and writes to its own disk only; absent with a witness"),
    ARBITER_UP(
            "understudy_arbiter_up",
            "0 or 1",
            "1: this node reports no problem with the arbiter or with rejoining; absent with a witness"),
    GUARD("understudy_guard_connected", "0 or 1", "1: a guard ends what outlives its lease here"),
    DECISIONS(
            "understudy_decisions_total",
            "decisions",
            "decisions of this node since its start; their rate is the load of deciding"),
    EVENTS(
            "understudy_events_total",
            "events",
            "events of the cluster's log that came to this node since its start",
            "severity",
            "code"),
    ACTIVE("understudy_instance_active", "0 or 1", "1: this node serves the instance", "instance"),
    SERVED(
            "understudy_instance_served",
            "0 or 1",
            "1: some node serves the instance, as this node sees it",
            "instance"),
    EPOCH(
            "understudy_instance_epoch",
            "number",
            "the epoch; rises by each change of holder",
            "instance"),
    LEASE_LEFT(
            "understudy_instance_lease_left_seconds",
            "seconds",
            "what is left of the lease held here; absent where none is held",
            "instance"),
    PROMOTABLE(
            "understudy_instance_promotable",
            "0 or 1",
            "1: the other node could take over now without loss",
            "instance"),
    IN_SYNC("understudy_instance_in_sync", "0 or 1", "1: the standby is in sync", "instance"),
    FAILOVERS(
            "understudy_instance_failovers_total",
            "failovers",
            "changes of the serving node that became known here since this node's start",
            "instance"),
    LAST_OUTAGE(
            "understudy_instance_last_outage_seconds",
            "seconds",
            "how long the instance was down the last time, as this node saw it, to a fifth"
                    + " of a second; absent before the first",
            "instance"),
    LAST_MOVE(
            "understudy_instance_last_move_seconds",
            "seconds",
            "what the last failover, switchover or failback took, as the node timed it that"
                    + " took over; absent before the first",
            "instance"),
    LAST_MOVE_PHASE(
            "understudy_instance_last_move_phase_seconds",
            "seconds",
            "what one part of it took (failover-phases.md); the parts add up to the whole; absent where it"
                    + " does not apply",
            "instance",
            "phase"),
    LAG(
            "understudy_replication_lag_bytes",
            "bytes",
            "how far the replica on that node is behind, where it is known",
            "instance",
            "database",
            "node"),
    RESYNC(
            "understudy_resync_percent",
            "percent",
            "progress of the replica's rebuild; absent if none is running",
            "instance",
            "database",
            "node"),
    FILES_LAG(
            "understudy_files_lag_seconds",
            "seconds",
            "how old the standby's copy of a replicated directory is; absent until it is complete",
            "instance",
            "path"),
    PEER_HEARD("understudy_peer_heard", "0 or 1", "1: that member is online", "peer"),
    PEER_SINCE(
            "understudy_peer_contact_seconds",
            "seconds",
            "how long the contact with that member has been as it is",
            "peer"),
    PEER_RESPONSE(
            "understudy_peer_response_seconds",
            "seconds",
            "mean response time of the last minute; absent where nothing was answered",
            "peer"),
    PEER_JITTER(
            "understudy_peer_jitter_seconds",
            "seconds",
            "how much the response time varies (RFC 3550, section 6.4.1)",
            "peer"),
    PATH_UP(
            "understudy_path_up",
            "0 or 1",
            "1: heartbeats arrive on that network (`main` or `direct`), 0: by the other one"
                    + " only; absent where there is no direct link, or nothing can be said",
            "peer",
            "path"),
    PATH_RESPONSE(
            "understudy_path_response_seconds",
            "seconds",
            "mean response time of the last minute by that network; absent where nothing was answered",
            "peer",
            "path"),
    PATH_JITTER(
            "understudy_path_jitter_seconds",
            "seconds",
            "how much the response time by that network varies",
            "peer",
            "path"),
    RADIUS_ACCEPTS(
            "understudy_radius_accepts_total",
            "logins",
            "RADIUS and TACACS+ logins that this node accepted"),
    RADIUS_REJECTS(
            "understudy_radius_rejects_total",
            "logins",
            "logins that it rejected, by the reason code of the login log, such as `WRONG_PASSWORD`",
            "reason"),
    RADIUS_DROPS(
            "understudy_radius_drops_total",
            "packets",
            "packets that got no response, by a reason such as `UNKNOWN_DEVICE`",
            "reason"),
    RADIUS_RESPONSES(
            "understudy_radius_responses_total",
            "responses",
            "responses on the UDP authentication port within `le` seconds of reading the request; buckets for `histogram_quantile`",
            "le"),
    RADIUS_RESPONSE_TIME(
            "understudy_radius_response_microseconds_total",
            "microseconds",
            "the sum of those response times"),
    RADIUS_USERS(
            "understudy_radius_users", "users", "users that this node's RADIUS server has loaded"),
    RADIUS_MAX_USERS("understudy_radius_max_users", "users", "its limit, `radius.max-users`"),
    RADIUS_TABLE_SIZE(
            "understudy_radius_table_bytes",
            "bytes",
            "size of the accounting, login or command table with its indexes, measured every minute",
            "table"),
    LICENCE_OVERUSE(
            "understudy_licence_overuse",
            "products",
            "products of licence accounts that exceed their entitlements, for `GRACE` and `OVERDUE`;"
                    + " on the active node, every minute",
            "state"),
    LICENCE_SYNCHRONISED(
            "understudy_licence_synchronised",
            "0 or 1",
            "0: the licence server cannot synchronise with its centre; on the active node of a site"),
    PRESENCE_READY(
            "understudy_presence_ready", "0 or 1", "1: this node's presence server takes users"),
    PRESENCE_SESSIONS(
            "understudy_presence_sessions",
            "sessions",
            "the sessions of this node's presence server, by the counters of Cisco IM and Presence",
            "counter"),
    PRESENCE_USERS(
            "understudy_presence_users",
            "users",
            "the users of a home who have an active session on this node",
            "home");

    /** How a value may change. */
    public enum Kind {
        /** Up and down. */
        GAUGE,
        /** Only up, and to zero at a start. */
        COUNTER
    }

    private final String metricName;
    private final Kind kind;
    private final String unit;
    private final String meaning;
    private final List<String> tags;

    Metric(String metricName, String unit, String meaning, String... tags) {
        this.metricName = metricName;
        this.kind = metricName.endsWith("_total") ? Kind.COUNTER : Kind.GAUGE;
        this.unit = unit;
        this.meaning = meaning;
        this.tags = List.of(tags);
    }

    /** Returns its name as it is read. */
    public String metricName() {
        return metricName;
    }

    public Kind kind() {
        return kind;
    }

    /** Returns its unit in words. */
    public String unit() {
        return unit;
    }

    /** Returns what it tells, one sentence without full stop. */
    public String meaning() {
        return meaning;
    }

    /** Returns the names of its tags in their order. */
    public List<String> tags() {
        return tags;
    }
}
