package io.understudy.aaa.settings;

import io.understudy.part.settings.Setting;
import io.understudy.part.settings.Setting.Kind;
import io.understudy.part.settings.SettingCatalog;

/** The settings of the RADIUS server. */
public final class RadiusKeys {

    public static final SettingCatalog ALL = new SettingCatalog();

    public static final Setting POLICY_FILE = ALL.add("radius.policy-file", Kind.HOST_PATH);
    public static final Setting ADDRESSES = ALL.section("network").text("radius.addresses");
    public static final Setting ACTIVE_ADDRESSES = ALL.text("radius.active-addresses");
    public static final Setting AUTH_PORT = ALL.port("radius.auth-port", 1812);
    public static final Setting ACCT_PORT = ALL.port("radius.acct-port", 1813);
    public static final Setting TACACS_PORT = ALL.optionalPort("tacacs.port");
    public static final Setting LIMIT_PER_DEVICE =
            ALL.number("radius.limit-per-device", 5000, 1_000_000);
    public static final Setting SESSION_ATTRIBUTES = ALL.text("radius.session-attributes");
    public static final Setting REALMS = ALL.section("rules").text("radius.realms");
    public static final Setting IGNORE_CASE = ALL.choice("radius.ignore-case", "no", "yes");
    public static final Setting DEFAULT_PROFILE = ALL.text("radius.default-profile");
    public static final Setting SELF_SERVICE = ALL.choice("radius.self-service", "no", "yes");
    public static final Setting SELF_SERVICE_GROUPS = ALL.text("radius.self-service-groups");
    public static final Setting SESSION_ENFORCEMENT =
            ALL.choice("radius.session-enforcement", "auto", "all", "quotas");
    public static final Setting QUOTA_MESSAGE = ALL.text("radius.quota-message");
    public static final Setting POOL_LEASE =
            ALL.number("radius.pool-lease-seconds", 86_400, 31_536_000);
    public static final Setting DICTIONARIES =
            ALL.add("radius.dictionary-directory", Kind.HOST_PATH);
    public static final Setting CERTIFICATE =
            ALL.section("eap").add("radius.certificate-file", Kind.CERTIFICATES);
    public static final Setting CERTIFICATE_KEY =
            ALL.add("radius.certificate-key-file", Kind.PRIVATE_KEY);
    public static final Setting USER_CA = ALL.add("radius.user-authority-file", Kind.CERTIFICATES);
    public static final Setting USER_CRLS = ALL.add("radius.user-crl-files", Kind.HOST_PATH);
    public static final Setting REVOCATION_CHECK =
            ALL.choice("radius.revocation-check", "yes", "no");
    public static final Setting TLS_VERSION = ALL.choice("radius.tls-max-version", "1.3", "1.2");
    public static final Setting INNER_METHOD =
            ALL.choice("radius.inner-eap-method", "mschapv2", "gtc");
    public static final Setting LDAP_SERVERS = ALL.section("directory").text("directory.servers");
    public static final Setting LDAP_CA = ALL.add("directory.authority-file", Kind.CERTIFICATES);
    public static final Setting LDAP_READER = ALL.text("directory.reader");
    public static final Setting LDAP_PASSWORD = ALL.add("directory.password-file", Kind.PASSWORD);
    public static final Setting LDAP_BASE = ALL.text("directory.base");
    public static final Setting LDAP_NAMES =
            ALL.text("directory.name-attributes", "sAMAccountName");
    public static final Setting LDAP_GROUPS = ALL.text("directory.groups");
    public static final Setting NTLM_AUTH = ALL.add("directory.ntlm-auth", Kind.COMMAND);
    public static final Setting PROXY_FILE =
            ALL.section("proxy").add("radius.proxy-file", Kind.CONFIGURATION_FILE);
    public static final Setting FEDERATION_CLIENTS = ALL.text("radius.federation-clients");
    public static final Setting RADSEC_PORT = ALL.optionalPort("radsec.port");
    public static final Setting RADSEC_CERTIFICATE =
            ALL.add("radsec.certificate-file", Kind.CERTIFICATES);
    public static final Setting RADSEC_KEY =
            ALL.add("radsec.certificate-key-file", Kind.PRIVATE_KEY);
    public static final Setting RADSEC_CA = ALL.add("radsec.authority-file", Kind.CERTIFICATES);
    public static final Setting RADSEC_CRLS = ALL.add("radsec.crl-files", Kind.HOST_PATH);
    public static final Setting RADSEC_CLIENTS = ALL.text("radsec.client-names");
    public static final Setting MAX_USERS =
            ALL.section("storage").number("radius.max-users", 1_500_000, 10_000_000);
    public static final Setting ACCOUNTING_DAYS =
            ALL.numberOrOff("radius.accounting-retention-days", "off", 36_500);
    public static final Setting LOGIN_DAYS =
            ALL.numberOrOff("radius.login-retention-days", "off", 36_500);
    public static final Setting COMMAND_DAYS =
            ALL.numberOrOff("tacacs.command-retention-days", "off", 36_500);
    public static final Setting TABLE_WARNING =
            ALL.number("radius.table-warning-mb", 5000, 100_000_000);
    public static final Setting ENCRYPT_SECRETS =
            ALL.choice("radius.encrypt-secrets", "own", "all", "none");
    public static final Setting KEY_FILE = ALL.add("radius.key-file", Kind.DATA_KEY);

    private RadiusKeys() {}
}
