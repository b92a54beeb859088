package io.understudy.presence.ejabberd;

import com.fasterxml.jackson.databind.node.TextNode;
import io.understudy.presence.settings.PresenceSettings;
import io.understudy.presence.settings.UserDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The text of ejabberd's configuration. It has secrets in it. */
final class EjabberdConfiguration {

    private static final int LDAPS_PORT = 636;
    private static final int LDAP_PORT = 389;

    private EjabberdConfiguration() {}

    /**
     * Returns the file.
     *
     * @param database {@code HOST} of a copy; the server is told the right one before it lets
     *     anybody in
     */
    static String of(PresenceSettings settings, Path certificate, DatabaseAddress database)
            throws IOException {
        return """
                hosts: [%s]
                loglevel: warning
                hide_sensitive_log_data: true
                certfiles: [%s]
                acme: {auto: false}
                net_ticktime: 6
                negotiation_timeout: 180
                s2s_access: none
                c2s_protocol_options: [no_sslv3, no_tlsv1, no_tlsv1_1, cipher_server_preference, no_compression]
                # Channel binding as ejabberd has it does not work with TLS 1.3.
                disable_sasl_mechanisms: [X-OAUTH2, SCRAM-SHA-1-PLUS]
                listen:
                  - {module: ejabberd_c2s, ip: %s, port: %d, starttls_required: true, shaper: client, max_stanza_size: 262144, backlog: 4096}
                shaper: {usual: {rate: 50000, burst_size: 500000}}
                shaper_rules: {client: usual, max_user_sessions: 20}
                sm_db_type: understudy
                sql_type: pgsql
                sql_server: %s
                sql_port: %d
                sql_database: %s
                sql_username: %s
                sql_password: %s
                sql_pool_size: 12
                sql_connect_timeout: 1
                sql_start_interval: 1
                sql_query_timeout: 20
                modules:
                  mod_carboncopy: {}
                  mod_disco: {}
                  mod_ping: {send_pings: true, ping_interval: 120, ping_ack_timeout: 60, timeout_action: kill}
                  mod_roster: {db_type: understudy, cache_size: 200000}
                  mod_stream_mgmt: {resume_timeout: 600, resend_on_timeout: true}
                  mod_vcard: {db_type: sql, use_cache: false}
                  mod_understudy: {}
                """
                        .formatted(
                                quoted(settings.domain()),
                                quoted(certificate.toString()),
                                quoted(settings.address()),
                                settings.port(),
                                quoted(database.host()),
                                database.port(),
                                quoted(settings.database().database()),
                                quoted(settings.database().user()),
                                secret(Optional.of(Path.of(settings.database().passwordFile()))))
                + (settings.directory().isPresent()
                        ? directory(settings.directory().get())
                        : "auth_method: [understudy]\n");
    }

    private static String directory(UserDirectory directory) throws IOException {
        boolean tls = directory.url().getScheme().equals("ldaps");
        int port = directory.url().getPort();
        return """
                auth_method: [understudy, ldap]
                auth_use_cache: false
                ldap_servers: [%s]
                ldap_port: %d
                ldap_encrypt: %s
                ldap_tls_verify: hard
                ldap_tls_depth: 5
                ldap_tls_cacertfile: %s
                ldap_base: %s
                ldap_uids: [%s]
                ldap_rootdn: %s
                ldap_password: %s
                """
                .formatted(
                        quoted(directory.url().getHost()),
                        port > 0 ? port : tls ? LDAPS_PORT : LDAP_PORT,
                        tls ? "tls" : "none",
                        quoted(
                                directory
                                        .authorityFile()
                                        .map(Path::toString)
                                        .orElse("/etc/ssl/certs/ca-certificates.crt")),
                        quoted(directory.base()),
                        quoted(directory.attribute()),
                        quoted(directory.reader()),
                        secret(directory.passwordFile()));
    }

    private static String secret(Optional<Path> file) throws IOException {
        return quoted(file.isPresent() ? Files.readString(file.get()).strip() : "");
    }

    /** A text of JSON is one of YAML, and of Erlang. */
    static String quoted(String text) {
        return TextNode.valueOf(text).toString();
    }
}
