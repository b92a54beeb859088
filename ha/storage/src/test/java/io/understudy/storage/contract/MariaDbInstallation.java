package io.understudy.storage.contract;

import io.understudy.core.config.database.DatabaseConfiguration.Engine;
import io.understudy.host.Wait;
import io.understudy.storage.adoption.ServerKind;
import io.understudy.storage.mariadb.MariaDbEngine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** MariaDB as Debian configures it, without a binary log. */
final class MariaDbInstallation extends Installation {

    private final Path prefix;

    /** The prefix holds {@code bin}, as /usr does. */
    MariaDbInstallation(Path home, int port, Path prefix) {
        super(home, port);
        this.prefix = prefix;
    }

    @Override
    Engine engine() {
        return Engine.MARIADB;
    }

    @Override
    String owner() {
        return "mysql";
    }

    @Override
    Path programs() {
        return Files.exists(prefix.resolve("sbin/mariadbd"))
                ? prefix.resolve("sbin")
                : prefix.resolve("bin");
    }

    @Override
    Path configFile() {
        return home.resolve("etc/my.cnf");
    }

    @Override
    void create() throws Exception {
        prepareHome();
        // The standby gets this file, so it has no absolute path. A starting server deletes all
        // temporary tables in its tmpdir, also another server's, so each uses its data directory.
        Files.writeString(
                configFile(),
                """
                [client-server]
                socket = mysqld.sock

                [mysqld]
                skip-networking
                tmpdir = .
                port = %d
                event_scheduler = ON   # as Zabbix users have it
                innodb_buffer_pool_size = 32M
                innodb_log_file_size = 16M
                """
                        .formatted(port));
        run(
                asOwner(
                        prefix.resolve("bin/mariadb-install-db"),
                        "--defaults-file=" + configFile(),
                        "--basedir=" + prefix,
                        "--datadir=" + data(),
                        "--skip-test-db",
                        "--skip-name-resolve"));
        start();
        run(
                client(
                        "mysql",
                        "CREATE DATABASE app; GRANT ALL ON app.* TO app@'%' IDENTIFIED BY 'secret'"));
    }

    @Override
    void start() throws Exception {
        asOwner(
                        programs().resolve("mariadbd"),
                        "--defaults-file=" + configFile(),
                        "--datadir=" + data())
                .redirectOutput(ProcessBuilder.Redirect.appendTo(home.resolve("log").toFile()))
                .start();
        Wait.until(
                "the site's server",
                EnginePair.LIMIT,
                () -> client("mysql", "SELECT 1").start().waitFor() == 0);
    }

    @Override
    String admin(String sql) throws Exception {
        return run(client("app", sql));
    }

    @Override
    void dump(Path file) throws Exception {
        run(
                tool(
                        "mariadb-dump",
                        "--all-databases",
                        "--flush-privileges",
                        "--single-transaction",
                        "--ignore-table=app.items",
                        "--result-file=" + file));
    }

    @Override
    void restore(Path file) throws Exception {
        run(tool("mariadb").redirectInput(file.toFile()));
    }

    private ProcessBuilder client(String database, String sql) {
        return tool("mariadb", "-BN", "-e", sql, database);
    }

    /** Returns a client program that connects as the local administrator. */
    ProcessBuilder tool(String program, String... arguments) {
        ProcessBuilder tool =
                new ProcessBuilder(
                        prefix.resolve("bin").resolve(program).toString(),
                        "--no-defaults",
                        "--skip-ssl",
                        "--socket=" + data().resolve("mysqld.sock"));
        tool.command().addAll(List.of(arguments));
        return tool;
    }

    @Override
    ServerKind checks() {
        return new MariaDbEngine();
    }

    /** Both servers were created alike, so the standby needs no copy. */
    @Override
    void replicateTo(Installation standby, String address) throws Exception {
        admin("GRANT REPLICATION SLAVE ON *.* TO replica@'%' IDENTIFIED BY 'secret'");
        stop();
        standby.stop();
        configure("ssl_cert = %1$s\nssl_key = %1$s\n".formatted(certificate()));
        String durable = "log_bin\nbinlog_format = ROW\nsync_binlog = 1\n";
        configure(
                durable
                        + "server_id = 1\nskip_networking = 0\nbind_address = "
                        + address
                        + "\n"
                        + "rpl_semi_sync_master_enabled = 1\nrpl_semi_sync_master_wait_point = AFTER_SYNC\n");
        standby.configure(
                durable + "server_id = 2\nlog_slave_updates\nrpl_semi_sync_slave_enabled = 1\n");
        start();
        standby.start();
        standby.admin(
                "CHANGE MASTER TO master_host = '%s', master_port = %d, master_user = 'replica', master_password = 'secret', master_use_gtid = slave_pos, master_ssl = 1, master_ssl_verify_server_cert = 0; START SLAVE"
                        .formatted(address, port));
    }
}
