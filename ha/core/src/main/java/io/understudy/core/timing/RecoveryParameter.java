package io.understudy.core.timing;

/**
 * The parameters of the recovery manager of Cisco IM and Presence, each with what does its work
 * here.
 */
public enum RecoveryParameter {
    SERVICE_PORT("Service port", "22001", "presence.link-port"),
    ADMIN_RPC_PORT("Admin RPC port", "20075", "http.port"),
    CRITICAL_SERVICE_DELAY("Critical service delay", "90s", "service-delay"),
    AUTOMATIC_FALLBACK("Enable automatic fallback", "manual", "fallback"),
    FALLBACK_AFTER("Automatic fallback after", "30m", "fallback-healthy"),
    INITIALIZATION_TIMEOUT("Initialization keep-alive timeout", "2m", "start-limit"),
    KEEP_ALIVE_TIMEOUT("Keep-alive timeout", "1m", "lease"),
    KEEP_ALIVE_INTERVAL("Keep-alive interval", "15s", "probe-interval"),
    MONITOR_AUTHENTICATION("Monitor the authentication service", "-", "critical"),
    RELOGIN_LOWER("Client re-login lower limit", "2m", "relogin-least"),
    RELOGIN_UPPER("Client re-login upper limit", "537s", "relogin-most");

    private final String title;
    private final String usual;
    private final String key;

    RecoveryParameter(String title, String usual, String key) {
        this.title = title;
        this.usual = usual;
        this.key = key;
    }

    /** Returns its name there. */
    public String title() {
        return title;
    }

    /** Returns its default there, written as the key takes it. */
    public String usual() {
        return usual;
    }

    /** Returns the key of a group file, a node file or the presence service's file. */
    public String key() {
        return key;
    }
}
