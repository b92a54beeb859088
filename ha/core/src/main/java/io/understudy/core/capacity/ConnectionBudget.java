package io.understudy.core.capacity;

/** How the connections of a PostgreSQL server are shared; see docs/operate/monitoring.md. */
public final class ConnectionBudget {

    /** For the daemon and the console's pool of one built-in service, on both nodes together. */
    public static final int PER_SERVICE = 32;

    private static final int APPLICATION = 100;
    private static final int SERVICES = 4;

    /** Health checks, backups, and PostgreSQL's reserve for superusers. */
    private static final int NODES = 22;

    /** Includes the services that are not enabled, because raising the limit takes a restart. */
    public static final int BUNDLED_LIMIT = APPLICATION + SERVICES * PER_SERVICE + NODES;

    private ConnectionBudget() {}

    /** The most connections that a database had recently, and how many it accepts. */
    public record Peak(int used, int limit) {}

    /**
     * Returns by how much the limit must rise for one more service to cause no warning; 0 if there
     * is room.
     *
     * @param enabled the services that use the database already, whose pools may still grow
     */
    public static int shortfall(Peak peak, int enabled) {
        int expected = Math.max(peak.used(), enabled * PER_SERVICE) + PER_SERVICE;
        return Math.max(0, expected * 100 / ConnectionUsage.LOW_PERCENT + 1 - peak.limit());
    }
}
