package io.understudy.presence.ejabberd;

import com.fasterxml.jackson.databind.node.TextNode;
import io.understudy.presence.settings.ChatFeatures;
import io.understudy.presence.settings.PresenceSettings;
import io.understudy.presence.settings.UserDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The text of ejabberd's configuration. It has secrets in it. */
final class EjabberdConfiguration {

    private static final int LDAPS_PORT = 636;
    private static final int LDAP_PORT = 389;

    /** A cache is off wherever one server would not learn of the other one's changes. */
    private static final String MODULES =
            """
            modules:
              mod_blocking: {}
              mod_caps: {db_type: sql, cache_missed: false}
              mod_carboncopy: {}
              mod_disco: {}
              mod_mam: {db_type: understudy, default: never, access_preferences: none}
              mod_muc:
                db_type: understudy
                ram_db_type: mnesia
                access_register: none
                preload_rooms: false
                history_size: 0
                max_users: 1000
                max_user_conferences: 1000
                max_room_id: 200
                default_room_options: {persistent: true, mam: true, moderated: false, max_users: 1000}
              mod_ping: {send_pings: true, ping_interval: 120, ping_ack_timeout: 60, timeout_action: kill}
              mod_privacy: {db_type: understudy, cache_size: 200000}
              mod_private: {db_type: sql, use_cache: false}
              mod_pubsub:
                db_type: sql
                plugins: [pep]
                access_createnode: all
                force_node_config:
                  "eu.siacs.conversations.axolotl.*": {access_model: open}
                  "urn:xmpp:omemo:*": {access_model: open}
                  "storage:bookmarks": {access_model: whitelist}
                  "urn:xmpp:bookmarks:*": {access_model: whitelist}
              mod_push: {db_type: sql, use_cache: false}
              mod_roster: {db_type: understudy, cache_size: 200000}
              mod_shared_roster: {db_type: understudy}
              mod_stream_mgmt: {resume_timeout: 600, resend_on_timeout: true}
              mod_vcard: {db_type: sql, cache_size: 20000, cache_life_time: 60}
              mod_understudy: {}
            """;

    /**
     * The policy keeps the client from contacting any other host by itself. Uploads may have
     * another name.
     */
    private static final String WEB_CLIENT =
            """
              mod_http_fileserver:
                docroot: %s
                directory_indices: [index.html]
                content_types: {.js: text/javascript, .json: application/json, .wasm: application/wasm}
                custom_headers:
                  Cache-Control: no-cache
                  X-Content-Type-Options: nosniff
                  Referrer-Policy: no-referrer
                  Content-Security-Policy: "default-src 'self' data: blob: %s; script-src 'self' 'wasm-unsafe-eval';
                    style-src 'self' 'unsafe-inline'; object-src 'none'; base-uri 'none'; frame-ancestors 'none'"
            """;

    private EjabberdConfiguration() {}

    /**
     * Returns the file.
     *
     * @param database {@code HOST} of a copy; the server is told the right one before it lets
     *     anybody in
     * @param uploadKey signs upload slots; the same on both nodes
     */
    static String of(
            PresenceSettings settings,
            String listenAddress,
            EjabberdInstallation installed,
            Path certificate,
            DatabaseAddress database,
            String uploadKey,
            Path webClient)
            throws IOException {
        return """
                hosts: [%s]
                loglevel: warning
                hide_sensitive_log_data: true
                certfiles: [%s]
                acme: {auto: false}
                net_ticktime: 6
                negotiation_timeout: 180
                c2s_protocol_options: [no_sslv3, no_tlsv1, no_tlsv1_1, cipher_server_preference, no_compression]
                # Channel binding as ejabberd has it does not work with TLS 1.3.
                disable_sasl_mechanisms: [X-OAUTH2, SCRAM-SHA-1-PLUS%s]
                shaper: {usual: {rate: 50000, burst_size: 500000}}
                shaper_rules: {client: usual, max_user_sessions: 20}
                sm_db_type: understudy
                sql_type: pgsql
                sql_server: %s
                sql_port: %d
                sql_database: %s
                sql_username: %s
                sql_password: %s
                sql_pool_size: 6
                sql_connect_timeout: 1
                sql_start_interval: 1
                sql_query_timeout: 20
                """
                        .formatted(
                                quoted(settings.domain()),
                                quoted(certificate.toString()),
                                // Only a directory needs the password itself.
                                settings.directory().isPresent() ? "" : ", PLAIN",
                                quoted(database.host()),
                                database.port(),
                                quoted(settings.database().database()),
                                quoted(settings.database().user()),
                                secret(Optional.of(Path.of(settings.database().passwordFile()))))
                // Understudy creates the tables, and ejabberd must start without its database.
                + (installed.updatesSchema() ? "update_sql_schema: false\n" : "")
                + (database.host().startsWith("127.") ? "" : "sql_ssl: true\n")
                + listeners(settings, listenAddress)
                + pushServices(settings.features().pushServices())
                + MODULES
                + optionalModules(settings.features(), uploadKey, webClient)
                + (settings.directory().isPresent()
                        ? directory(settings.directory().get())
                        : "auth_method: [understudy]\n");
    }

    private static String listeners(PresenceSettings settings, String address) {
        String limits = "shaper: client, max_stanza_size: 262144";
        String line = "  - {ip: " + quoted(address) + ", port: %d, module: %s}\n";
        StringBuilder text = new StringBuilder("listen:\n");
        text.append(
                line.formatted(
                        settings.port(),
                        "ejabberd_c2s, starttls_required: true, backlog: 4096, " + limits));
        ChatFeatures features = settings.features();
        if (features.webPort().isPresent()) {
            text.append(
                    line.formatted(
                            features.webPort().getAsInt(),
                            "ejabberd_http, tls: true, backlog: 1024, protocol_options: [no_sslv3, no_tlsv1, no_tlsv1_1],"
                                    + " request_handlers: {/ws: understudy_websocket, /upload: understudy_upload, /: understudy_web_client}"));
        }
        if (!features.pushServices().isEmpty()) {
            text.append(line.formatted(features.serverPort(), "ejabberd_s2s_in, " + limits));
        }
        return text.toString();
    }

    /** Push gateways are the only other domains that the server talks to. */
    private static String pushServices(List<String> domains) {
        if (domains.isEmpty()) {
            return "s2s_access: none\n";
        }
        return """
                acl: {push_services: {server: [%s]}}
                access_rules: {push_services: {allow: push_services}}
                s2s_access: push_services
                s2s_use_starttls: required
                """
                .formatted(
                        domains.stream()
                                .map(EjabberdConfiguration::quoted)
                                .collect(Collectors.joining(", ")));
    }

    private static String optionalModules(ChatFeatures features, String uploadKey, Path webClient) {
        String dialback = features.pushServices().isEmpty() ? "" : "  mod_s2s_dialback: {}\n";
        if (features.webPort().isEmpty()) {
            return dialback;
        }
        return dialback
                + WEB_CLIENT.formatted(quoted(webClient.toString()), features.uploadUrl() + "/")
                + "  mod_http_upload: {put_url: %s, external_secret: %s, max_size: %d, access: all, rm_on_unregister: false}\n"
                        .formatted(
                                quoted(features.uploadUrl()),
                                quoted(uploadKey),
                                features.maxUploadBytes());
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
