package io.understudy.core.config.node;

import io.understudy.core.node.NodeName;
import java.util.List;
import java.util.Optional;

/**
 * A node file: who this member is and how it reaches the others.
 *
 * @param name this member
 * @param role what it is
 * @param address the health-monitor address: interconnect, REST and databases bind to it
 * @param directAddress its address on the direct link, if there is one
 * @param clusterName the cluster
 * @param members all members, this one included
 * @param voters the two or three of them that vote on leases and keep the ledger, in the order of
 *     {@code members}
 * @param clusterPort UDP: lists of leases, TCP on loopback: the data grid; the next number is the
 *     peer port (TCP peer protocol and UDP heartbeat), the one after that the guard's
 * @param secretFile the file with the cluster's secret, as written in the node file
 * @param httpPort REST and UI
 * @param httpsPort the same by HTTPS, on all addresses of the host; 0: none
 * @param dataDirectory where everything of this member is kept
 * @param eventDays how many days this member keeps events, 1 to {@value #MOST_EVENT_DAYS}
 * @param postgresqlDirectory where this host's own PostgreSQL is, with {@code bin}; empty: the one
 *     that comes with Understudy
 * @param plainHttp who may do anything at {@code httpPort}
 * @param arbiter the settings of the casting vote; present exactly if there are two members
 * @param proxy the settings for a reverse proxy
 * @param handsOverOnShutdown whether the instances move to the peer when the host shuts down
 */
public record NodeConfiguration(
        NodeName name,
        Role role,
        String address,
        Optional<String> directAddress,
        String clusterName,
        List<Member> members,
        List<NodeName> voters,
        int clusterPort,
        String secretFile,
        int httpPort,
        int httpsPort,
        String dataDirectory,
        int eventDays,
        Optional<String> postgresqlDirectory,
        PlainHttp plainHttp,
        Optional<ArbiterSettings> arbiter,
        ProxySettings proxy,
        boolean handsOverOnShutdown) {

    /** How many days events are kept unless the node file says otherwise. */
    public static final int EVENT_DAYS = 90;

    /** The most days for which events may be kept. */
    public static final int MOST_EVENT_DAYS = 3650;

    public NodeConfiguration {
        members = List.copyOf(members);
        voters = List.copyOf(voters);
    }

    /** Returns this configuration with other members, voters and arbiter. */
    public NodeConfiguration withMembers(
            List<Member> all, List<Member> voting, Optional<ArbiterSettings> settings) {
        return new NodeConfiguration(
                name,
                role,
                address,
                directAddress,
                clusterName,
                all,
                voting.stream().map(Member::name).toList(),
                clusterPort,
                secretFile,
                httpPort,
                httpsPort,
                dataDirectory,
                eventDays,
                postgresqlDirectory,
                plainHttp,
                settings,
                proxy,
                handsOverOnShutdown);
    }

    /**
     * Returns what a member's node file can say. While a witness is added or removed, the
     * configuration in force has both it and an arbiter, which no node file may have.
     */
    public NodeConfiguration asWrittenFor(NodeName member) {
        if (arbiter.isEmpty()) {
            return this;
        }
        List<Member> voting =
                members.stream()
                        .filter(m -> m.name().equals(member) || voters.contains(m.name()))
                        .toList();
        return withMembers(voting, voting, arbiter.filter(any -> voting.size() == 2));
    }

    /** Returns the other node of a pair that has an arbiter. */
    public Member otherVoter() {
        return members.stream().filter(m -> !m.name().equals(name)).findFirst().orElseThrow();
    }

    /** Returns whether this member votes on leases and keeps the ledger. */
    public boolean isVoter() {
        return voters.contains(name);
    }

    /** Returns the port of the peer protocol (TCP) and the heartbeat (UDP). */
    public int peerPort() {
        return clusterPort + 1;
    }

    /** Returns the port of the guard (TCP). */
    public int guardPort() {
        return clusterPort + 2;
    }

    /** Who may use protected routes over plain HTTP. */
    public enum PlainHttp {
        /** Any client with the token. */
        TOKEN,
        /** Local clients with the token; others are directed to HTTPS. */
        LOOPBACK
    }

    /** The role of a member, fixed at setup. */
    public enum Role {
        /** Home of an instance. */
        PRIMARY,
        /** Backup of an instance. */
        SECONDARY,
        /** Votes, keeps the ledger, serves nothing. */
        WITNESS
    }

    /** A member of the cluster. */
    public record Member(NodeName name, String address) {}
}
