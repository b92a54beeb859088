package io.understudy.alerts.delivery;

import io.understudy.alerts.rule.Notification;
import org.snmp4j.smi.OID;

/**
 * The OIDs of UNDERSTUDY-MIB in {@code config/snmp}. Understudy has no IANA enterprise number, so
 * they are in Net-SNMP's experimental subtree.
 */
final class MibOids {

    static final OID ROOT = new OID("1.3.6.1.4.1.8072.9999.9999.21843");

    /** The scalars of a notification. */
    static final OID NOTICE = new OID(ROOT).append(1).append(3);

    /** The scalars of a node. */
    static final OID NODE = new OID(ROOT).append(1).append(1);

    /** The instance table entry; followed by the column and the instance name. */
    static final OID INSTANCE = new OID(ROOT).append(1).append(2).append(1).append(1);

    /** The alarm table entry; followed by the column and the alarm ID. */
    static final OID ALARM = new OID(ROOT).append(1).append(4).append(1).append(1);

    private MibOids() {}

    /** Returns the trap OID for a kind of notification. */
    static OID notification(Notification.Kind kind) {
        int number =
                switch (kind) {
                    case EVENT -> 1;
                    case BEGAN -> 2;
                    case CHANGED -> 3;
                    case LASTS -> 4;
                    case OVER -> 5;
                    case HAPPENED -> 6;
                    case TEST -> 7;
                };
        return new OID(ROOT).append(0).append(number);
    }

    /** Returns the OID of a scalar's instance. */
    static OID scalar(OID group, int number) {
        return new OID(group).append(number).append(0);
    }
}
