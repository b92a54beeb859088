package io.understudy.storage.postgresql;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.storage.adoption.AdoptedServer;
import io.understudy.storage.replica.DatabasePlace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/** The settings that replication needs of an adopted server. All others stay the site's. */
record AdoptedSettings(DatabasePlace place, OperatorSettings operators, int major) {

    /** Beyond the site's own senders and slots. */
    static final int EXTRA_SENDERS = 10;

    /** Holds a digest of the site's pg_hba.conf, so that the nodes can compare it. */
    static final String CLIENT_RULES = "understudy.client_rules";

    /** Returns the lines that follow the site's. */
    List<String> lines(SiteConfiguration.Content site, Path key, boolean following)
            throws IOException {
        List<String> lines = new ArrayList<>();
        if (operators.value("ssl").filter(AdoptedSettings::isOn).isEmpty()) {
            lines.add("ssl_cert_file = " + PostgresSettings.quoted(key.toString()));
            lines.add("ssl_key_file = " + PostgresSettings.quoted(key.toString()));
        }
        List<String> addresses =
                AdoptedServer.listenAddresses(
                        operators.value("listen_addresses").orElse("localhost"),
                        place.listens().get());
        lines.add("listen_addresses = '" + String.join(",", addresses) + "'");
        lines.add("ident_file = " + PostgresSettings.quoted(site.identFile().toString()));
        if (operators.value("wal_level").filter("logical"::equalsIgnoreCase).isEmpty()) {
            lines.add("wal_level = replica");
        }
        lines.add(
                "max_replication_slots = "
                        + (operators.number("max_replication_slots").orElse(10) + EXTRA_SENDERS));
        if (operators
                .value("max_slot_wal_keep_size")
                .filter(size -> !size.equals("-1"))
                .isEmpty()) {
            lines.add("max_slot_wal_keep_size = 4GB");
        }
        if (operators.value("wal_keep_size").isEmpty()) {
            lines.add("wal_keep_size = 64MB");
        }
        if (following) {
            // On a primary these would affect the site's own subscriptions.
            lines.addAll(PostgresSettings.receiver(place));
        }

        // For pg_rewind.
        lines.add("wal_log_hints = on");
        if (major < 15) {
            // Debian names a directory that only pg_ctlcluster creates.
            lines.add("stats_temp_directory = 'pg_stat_tmp'");
        }
        lines.add(CLIENT_RULES + " = '" + digest(site.clientRules()) + "'");
        return lines;
    }

    static boolean isOn(String value) {
        return value.matches("(?i)on|true|yes|1");
    }

    private static String digest(String rules) {
        CRC32 sum = new CRC32();
        rules.lines()
                .map(line -> line.replaceFirst("#.*", "").strip().replaceAll("\\s+", " "))
                .forEach(line -> sum.update(line.getBytes(ISO_8859_1)));
        return Long.toHexString(sum.getValue());
    }
}
