package io.understudy.storage.contract;

import io.understudy.core.config.database.DatabaseConfiguration.Engine;
import io.understudy.host.Wait;
import io.understudy.os.files.DurableFile;
import io.understudy.os.io.ResourceStack;
import io.understudy.storage.adoption.ServerKind;
import io.understudy.storage.mysql.MySqlEngine;
import io.understudy.storage.snapshot.server.RealMySql;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** MySQL with its defaults: a binary log, and no GTIDs. */
final class MySqlInstallation extends Installation {
    /** Creating the system tables takes most of a test's time, so it is done once. */
    private static Path template;

    MySqlInstallation(Path home, int port) {
        super(home, port);
    }

    @Override
    Engine engine() {
        return Engine.MYSQL;
    }

    @Override
    String owner() {
        return "mysql";
    }

    @Override
    Path programs() {
        return RealMySql.programs();
    }

    @Override
    Path configFile() {
        return home.resolve("etc/my.cnf");
    }

    @Override
    void create() throws Exception {
        prepareHome();
        Files.writeString(
                configFile(),
                """
                [mysqld]
                socket = mysqld.sock
                skip-networking
                mysqlx = OFF
                port = %d
                innodb_buffer_pool_size = 32M
                innodb_redo_log_capacity = 16M
                performance_schema_max_digest_length = 0
                """
                        .formatted(port));
        run(new ProcessBuilder("cp", "-a", template().toString(), data().toString()));
        start();
        run(
                client(
                        "mysql",
                        "CREATE DATABASE app; CREATE USER app IDENTIFIED BY 'secret'; GRANT ALL ON app.* TO app"));
    }

    private Path template() throws Exception {
        synchronized (MySqlInstallation.class) {
            if (template == null) {
                run(
                        asOwner(
                                programs().resolve("mysqld"),
                                "--defaults-file=" + configFile(),
                                "--initialize-insecure",
                                "--datadir=" + data()));
                Files.delete(data().resolve("auto.cnf"));
                Path kept = Files.createTempDirectory("understudy-mysql-");
                Runtime.getRuntime()
                        .addShutdownHook(
                                new Thread(
                                        () ->
                                                ResourceStack.closeQuietly(
                                                        () -> DurableFile.removeTree(kept))));
                run(new ProcessBuilder("mv", data().toString(), kept.toString()));
                template = kept.resolve("data");
            }
            return template;
        }
    }

    @Override
    void start() throws Exception {
        asOwner(
                        programs().resolve("mysqld"),
                        "--defaults-file=" + configFile(),
                        "--datadir=" + data())
                .redirectOutput(ProcessBuilder.Redirect.appendTo(home.resolve("log").toFile()))
                .start();
        Wait.until(
                "the site's server",
                EnginePair.LIMIT,
                () -> {
                    TimeUnit.MILLISECONDS.sleep(100);
                    return client("mysql", "SELECT 1").start().waitFor() == 0;
                });
    }

    @Override
    String admin(String sql) throws Exception {
        return run(client("app", sql));
    }

    @Override
    void dump(Path file) throws Exception {
        run(
                tool(
                        "mysqldump",
                        "--all-databases",
                        "--flush-privileges",
                        "--single-transaction",
                        "--set-gtid-purged=OFF",
                        "--ignore-table=app.items",
                        "--result-file=" + file));
    }

    @Override
    void restore(Path file) throws Exception {
        run(tool("mysql").redirectInput(file.toFile()));
    }

    private ProcessBuilder client(String database, String sql) {
        return tool("mysql", "-BN", "-e", sql, database);
    }

    private ProcessBuilder tool(String program, String... arguments) {
        ProcessBuilder tool =
                new ProcessBuilder(
                        programs().resolve(program).toString(),
                        "--no-defaults",
                        "--user=root",
                        "--socket=" + data().resolve("mysqld.sock"));
        tool.command().addAll(List.of(arguments));
        return tool;
    }

    @Override
    ServerKind checks() {
        return new MySqlEngine();
    }

    @Override
    void replicateTo(Installation standby, String address) {
        throw new UnsupportedOperationException("the commit benchmark does not cover MySQL");
    }
}
