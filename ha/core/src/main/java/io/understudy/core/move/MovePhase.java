package io.understudy.core.move;

import java.util.Locale;

/**
 * The parts of a move, in the order in which they mostly end. docs/reference/failover-phases.md has
 * them.
 */
public enum MovePhase {
    DETECT(
            "from the old holder's last heartbeat until it is suspected or confirmed offline; absent after a graceful handover"),
    DECIDE(
            "until only the old holder's lease blocks the takeover (there is quorum, the replica is in sync, failover is automatic or requested); in a planned move, until the old holder begins to stop"),
    FENCE(
            "until the old holder is certain to have stopped (it stopped gracefully, its lease expired, or its processes are confirmed dead) and the voting members and the ledger have agreed"),
    PROMOTE("until the databases accept writes; absent without a database"),
    ANNOUNCE(
            "until the virtual IP addresses are assigned and announced, before the services, which may listen on them; absent without addresses"),
    START("until every critical service has started and answers"),
    CONFIRMED(
            "until another member has seen the addresses at this host's MAC address; absent if no member checked"),
    FIRST_SUCCESS(
            "until the first observation after the start that shows every critical service"
                    + " answering its probe and every database executing a statement");

    private final String meaning;

    MovePhase(String meaning) {
        this.meaning = meaning;
    }

    /** Returns what it takes in, without full stop. */
    public String meaning() {
        return meaning;
    }

    /** Returns its name as it is written: lower case with dashes. */
    public String key() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
