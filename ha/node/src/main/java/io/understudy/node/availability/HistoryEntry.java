package io.understudy.node.availability;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.understudy.text.Phrase;

/**
 * One record of the history. Only {@code to} and {@code value} ever change, and they only grow, so
 * nodes may merge their records in any order. Texts that do not apply are empty.
 *
 * @param instance what it is about: an instance, INSTANCE/SERVICE, INSTANCE/DATABASE or a disk
 * @param node who recorded it
 * @param message the code of a detail that is a message; else null
 * @param from wall time in milliseconds, like {@code to}
 */
record HistoryEntry(
        Kind kind,
        String instance,
        String node,
        long from,
        long to,
        String subject,
        String detail,
        long value,
        @JsonInclude(JsonInclude.Include.NON_NULL) Phrase message) {

    /** What an entry says. Where the first four overlap, the earlier one counts. */
    enum Kind {
        /** The node served the instance itself. */
        SERVED_HERE,
        /** The node saw no node serve it; the subject is the cause. */
        UNSERVED,
        /** The node saw another one serve it, which it notices late if that ends. */
        SERVED_ELSEWHERE,
        /** An event OUTAGE, which also covers when all nodes were off; the subject is the cause. */
        OUTAGE,
        /** A completed move; the subject is its kind and the detail its reason. */
        MOVE,
        /** The subject is the backup; the detail is the problem, if there was one. */
        VERIFICATION,
        /** The value is the highest replication lag in an interval, in bytes. */
        LAG,
        /** The node saw no active node for a service; the entries of its instance decide. */
        NO_ACTIVE_NODE,
        /** This and the following are the samples of {@link HostHistory}. */
        CPU,
        MEMORY,
        DISK,
        CONNECTIONS,
        CONNECTION_LIMIT
    }

    /** Shares the few distinct names between the many entries. */
    HistoryEntry {
        instance = instance.intern();
        node = node.intern();
        subject = subject.intern();
    }

    HistoryEntry(
            Kind kind,
            String instance,
            String node,
            long from,
            long to,
            String subject,
            String detail,
            long value) {
        this(kind, instance, node, from, to, subject, detail, value, null);
    }

    /** Returns the detail as a message. An entry from before 1.0 has only English. */
    Phrase problem() {
        return message != null && message.known() ? message : Phrase.plain(detail);
    }

    /** Returns an entry that has neither detail nor value. */
    static HistoryEntry span(
            Kind kind, String instance, String node, long from, long to, String subject) {
        return new HistoryEntry(kind, instance, node, from, to, subject, "", 0);
    }

    /** Returns what all versions of this entry have in common. */
    HistoryEntry key() {
        return new HistoryEntry(kind, instance, node, from, from, subject, detail, 0);
    }

    /** Returns this entry, grown to at least that end and value. */
    HistoryEntry grownTo(long end, long amount) {
        return new HistoryEntry(
                kind,
                instance,
                node,
                from,
                Math.max(to, end),
                subject,
                detail,
                Math.max(value, amount),
                message);
    }
}
