package io.understudy.storage.mysql;

import io.understudy.core.config.database.Adoption;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.os.process.ProgramSearch;
import io.understudy.storage.ReplicatingEngine;
import io.understudy.storage.adoption.AppArmorCheck;
import io.understudy.storage.adoption.Inspection;
import io.understudy.storage.adoption.ServerLayout;
import io.understudy.storage.mariadb.MariaDbInspection;
import io.understudy.storage.mariadb.MariaDbReplica;
import io.understudy.storage.mariadb.MariaDbRestore;
import io.understudy.storage.mariadb.MariaDbSettings;
import io.understudy.storage.mariadb.snapshot.MariaDbSnapshots;
import io.understudy.storage.replica.DatabaseException;
import io.understudy.storage.replica.DatabasePlace;
import io.understudy.storage.replica.DatabaseReplica;
import io.understudy.storage.restore.RestoreOptions;
import io.understudy.storage.restore.RestoredCopy;
import io.understudy.storage.snapshot.ClientPrograms;
import io.understudy.storage.snapshot.Snapshots;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** MySQL 8.4: adopted and replicated, or cold. */
public final class MySqlEngine implements ReplicatingEngine {
    private static final Pattern VERSION = Pattern.compile("Ver (8\\.4)\\.\\d+");

    @Override
    public Snapshots snapshots() {
        return MariaDbSnapshots.forMySql(ProgramSearch.ofPath());
    }

    @Override
    public ClientPrograms clientPrograms() {
        return new ClientPrograms(ProgramSearch.ofPath(), List.of("mysqldump", "mysql"));
    }

    @Override
    public DatabaseReplica replica(DatabasePlace place, Context context) throws DatabaseException {
        return new MariaDbReplica(
                new MySqlDialect(),
                place,
                context.children(),
                context.source(),
                context.workers(),
                context.nanos());
    }

    @Override
    public RestoredCopy restoredCopy(DatabasePlace place, RestoreOptions options)
            throws DatabaseException, IOException {
        return new MariaDbRestore(new MySqlDialect(), place, options);
    }

    @Override
    public void inspect(Inspection found, DatabaseConfiguration database)
            throws IOException, InterruptedException {
        String said =
                found.run(List.of(found.program("mysqld"), "--no-defaults", "--version"), Map.of())
                        .lastLine();
        Matcher version = VERSION.matcher(said);
        if (!version.find()) {
            throw new PhrasedIOException("adopt.version", said, "MySQL 8.4");
        }
        found.version(version.group().substring("Ver ".length()), version.group(1));
        AppArmorCheck.run(found, "mysqld");
        found.reserve(MariaDbSettings.BINLOG_BUDGET);
        if (found.isSource()) {
            MariaDbInspection server = new MariaDbInspection(found, "mysql");
            server.checkSource(database.port(), "SHOW REPLICA STATUS");
            found.problemWith(
                    "adopt.not-innodb", server.tables(new MySqlDialect().uncopiedEngines()));
            found.problemWith(
                    "adopt.persisted",
                    server.query(
                            "SELECT variable_name FROM performance_schema.persisted_variables"));
            found.problemWith(
                    "adopt.plugins",
                    server.query(
                            "SELECT plugin_name FROM information_schema.plugins WHERE plugin_name IN ('rpl_semi_sync_master', 'rpl_semi_sync_slave', 'group_replication')"));
            found.problemWith(
                    "adopt.outside-files",
                    server.query(
                            "SELECT file_name FROM information_schema.files WHERE file_name LIKE '/%' AND locate(@@datadir, file_name) <> 1"));
        }
    }

    @Override
    public String stopSignal() {
        return "TERM";
    }

    @Override
    public ServerLayout locate(Adoption adoption, Path data) throws IOException {
        Path debian = Path.of("/etc/mysql/my.cnf");
        boolean isDebian = Files.exists(debian);
        return new ServerLayout(
                data,
                adoption.configFile()
                        .map(Path::of)
                        .orElse(isDebian ? debian : Path.of("/etc/my.cnf")),
                adoption.programs()
                        .map(Path::of)
                        .orElseGet(
                                () ->
                                        ServerLayout.holding(
                                                "mysqld",
                                                List.of(
                                                        Path.of("/usr/libexec"),
                                                        Path.of("/usr/sbin")))),
                adoption.configFile().isEmpty()
                        ? adoption.unit()
                                .or(
                                        () ->
                                                Optional.of(
                                                        isDebian
                                                                ? "mysql.service"
                                                                : "mysqld.service"))
                        : adoption.unit(),
                ServerLayout.owner(data, "mysql"));
    }
}
