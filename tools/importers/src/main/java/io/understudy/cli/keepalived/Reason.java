package io.understudy.cli.keepalived;

import java.util.Locale;

/** Why a statement is in the report. The order is that of the report. */
enum Reason {
    VRRP(Section.NOT_NEEDED),
    UNTRACKED(Section.NOT_NEEDED),
    HOME(Section.CHANGED),
    RENAMED(Section.CHANGED),
    PREFIX_FOUND(Section.CHANGED),
    PREFIX_GUESSED(Section.CHANGED),
    SUBNETS(Section.CHANGED),
    PROBE(Section.CHANGED),
    WEIGHT(Section.CHANGED),
    SMALL_WEIGHT(Section.CHANGED),
    SHELL(Section.CHANGED),
    HOOK(Section.CHANGED),
    PREEMPT(Section.CHANGED),
    TIMER(Section.CHANGED),
    NO_INCLUDE(Section.NOT_IMPORTED),
    CONDITION(Section.NOT_IMPORTED),
    PEER(Section.NOT_IMPORTED),
    DUPLICATE(Section.NOT_IMPORTED),
    UNDEFINED(Section.NOT_IMPORTED),
    NO_ADDRESS(Section.NOT_IMPORTED),
    ADDRESS(Section.NOT_IMPORTED),
    OUTSIDE(Section.NOT_IMPORTED),
    ADDRESS_OPTION(Section.NOT_IMPORTED),
    LOAD_BALANCER(Section.NOT_IMPORTED),
    ROUTES(Section.NOT_IMPORTED),
    STATIC(Section.NOT_IMPORTED),
    VMAC(Section.NOT_IMPORTED),
    ALERTS(Section.NOT_IMPORTED),
    NOTIFY(Section.NOT_IMPORTED),
    TRACKER(Section.NOT_IMPORTED),
    UNSUPPORTED(Section.NOT_IMPORTED);

    /** A heading of the report. */
    enum Section {
        NOT_NEEDED,
        CHANGED,
        NOT_IMPORTED
    }

    private final Section section;

    Reason(Section section) {
        this.section = section;
    }

    String headingKey() {
        return "keepalived.section." + key(section);
    }

    String textKey() {
        return "keepalived.why." + key(this);
    }

    /** Returns the reason for a statement that the conversion did not use. */
    static Reason ofUnused(String keyword) {
        if (keyword.matches("virtual_server(_group)?|SSL|lvs_(?!id).*|checker_.*")) {
            return LOAD_BALANCER;
        } else if (keyword.matches("virtual_(routes|rules)")) {
            return ROUTES;
        } else if (keyword.matches("static_.*|track_group")) {
            return STATIC;
        } else if (keyword.matches("use_(vmac.*|ipvlan)|vmac_.*")) {
            return VMAC;
        } else if (keyword.matches(
                "smtp_.*|notification_email.*|no_email_faults|.*(snmp|traps).*")) {
            return ALERTS;
        } else if (keyword.matches(".*notify.*|(startup|shutdown)_script.*")) {
            return NOTIFY;
        } else if (keyword.matches("(vrrp_)?track_file|track_bfd|bfd_instance")) {
            return TRACKER;
        } else if (keyword.matches("vrrp_script|vrrp_track_process")) {
            return UNTRACKED;
        }
        boolean protocol =
                keyword.matches(
                        "advert_int|authentication|(vrrp_)?version|router_id|lvs_id|native_ipv6"
                                + "|(vrrp_)?(garp|gna|mcast|unicast|check_unicast)_.*|accept"
                                + "|vrrp_strict|strict_mode|(vrrp_)?skip_check_adv_addr|debug"
                                + "|(vrrp_)?(lower|higher)_prio_.*|promote_secondaries"
                                + "|enable_script_security|max_auto_priority|global_tracking");
        return protocol ? VRRP : UNSUPPORTED;
    }

    private static String key(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
