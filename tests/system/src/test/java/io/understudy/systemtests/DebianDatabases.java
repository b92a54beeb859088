package io.understudy.systemtests;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** Debian's PostgreSQL and MariaDB as a site runs them before adoption, with a database "app". */
final class DebianDatabases {

    static final String PSQL = "cd /; runuser -u postgres -- psql -XAt ";

    /** The hosts' systemd starts without units, and has not run systemd-tmpfiles. */
    private static final String FRESH_POSTGRESQL =
            """
            rm -rf /etc/postgresql/* /var/lib/postgresql/*
            install -d -o postgres -g postgres /run/postgresql
            version=$(ls /usr/lib/postgresql | sort -n | tail -n 1)
            pg_createcluster --port 5432 $version main > /dev/null
            echo 'host all app all scram-sha-256' >> /etc/postgresql/$version/main/pg_hba.conf
            systemctl start postgresql@$version-main
            echo postgresql@$version-main
            """;

    private static final String FRESH_MARIADB =
            """
            rm -rf /var/lib/mysql
            mariadb-install-db --user=mysql --skip-test-db
            install -d -o mysql -g mysql /run/mysqld
            systemctl start mariadb || { systemctl status mariadb; exit 1; }
            """;

    /** The client of the MySQL that bin/install-test-tools installs. */
    static final String MYSQL =
            "/opt/understudy-test-tools/servers/bin/mysql --no-defaults -S /srv/mysql/data/mysqld.sock";

    private static final String FRESH_MYSQL =
            """
            install -d -o mysql -g mysql /srv/mysql
            printf '%s\\n' [mysqld] user=mysql datadir=/srv/mysql/data port=3307 socket=mysqld.sock mysqlx=OFF > /srv/mysql/my.cnf
            """;

    private DebianDatabases() {}

    /** Starts a new MySQL on both nodes, with a database "app". */
    static void startMySql(BareHosts hosts) {
        String server = MYSQL.replaceFirst(" .*", "d --defaults-file=/srv/mysql/my.cnf");
        for (String node : Layout.NODES) {
            hosts.type(
                    node,
                    FRESH_MYSQL
                            + server
                            + " --initialize-insecure; "
                            + server
                            + " --daemonize; "
                            + MYSQL
                            + " -e 'CREATE DATABASE app'");
        }
    }

    /** Starts a new PostgreSQL on both nodes, with the data on alpha. Returns its unit. */
    static String startPostgresql(BareHosts hosts) throws IOException {
        String unit = "";
        for (String node : Layout.NODES) {
            hosts.restoreUnit(node, "postgresql@.service");
            unit = hosts.type(node, FRESH_POSTGRESQL).lines().reduce("", (first, last) -> last);
        }
        hosts.type(
                Layout.ALPHA,
                PSQL
                        + "-c \"CREATE ROLE app LOGIN PASSWORD 'secret'\""
                        + " -c 'CREATE DATABASE app OWNER app'");
        return unit;
    }

    /** Starts a new MariaDB on both nodes, with the data on alpha. */
    static void startMariaDb(BareHosts hosts) throws IOException {
        for (String node : Layout.NODES) {
            hosts.restoreUnit(node, "mariadb.service");
            hosts.type(node, FRESH_MARIADB);
        }
        hosts.type(
                Layout.ALPHA,
                "mariadb -e \"CREATE DATABASE app;"
                        + " GRANT ALL ON app.* TO app@'%' IDENTIFIED BY 'secret'\"");
    }

    /** Connects through the virtual IP address. */
    static Connection connectToPostgresql() throws SQLException {
        return connect("jdbc:postgresql://10.77.0.100/app?connectTimeout=1&socketTimeout=2");
    }

    /** Connects through the virtual IP address. */
    static Connection connectToMariaDb() throws SQLException {
        return connect("jdbc:mariadb://10.77.0.100/app?connectTimeout=1000&socketTimeout=2000");
    }

    private static Connection connect(String url) throws SQLException {
        return DriverManager.getConnection(url, "app", "secret");
    }
}
