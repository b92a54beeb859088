package io.understudy.aaa.server;

import io.understudy.part.store.PartDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * FreeRADIUS as Debian packs it, as a process of the test on loopback, with users in PostgreSQL.
 */
final class FreeRadius {

    private static final Path PROGRAM = Path.of("/usr/sbin/freeradius");

    private final Process process;

    FreeRadius(Path directory, PartDatabase place, int[] ports, String secret) throws IOException {
        Files.createDirectories(directory);
        String[] address = place.addresses().split(":");
        Files.writeString(
                directory.resolve("radiusd.conf"),
                """
                prefix = /usr
                name = radiusd
                libdir = /usr/lib/freeradius
                confdir = %1$s
                logdir = %1$s
                run_dir = %1$s
                modconfdir = /etc/freeradius/3.0/mods-config
                max_request_time = 30
                cleanup_delay = 5
                max_requests = 16384
                log {
                    destination = stdout
                }
                security {
                    reject_delay = 0
                    status_server = yes
                }
                thread pool {
                    start_servers = 5
                    max_servers = 32
                    min_spare_servers = 3
                    max_spare_servers = 10
                }
                client load {
                    ipaddr = 127.0.0.1
                    secret = %2$s
                }
                modules {
                    pap {
                    }
                    expr {
                    }
                    sql {
                        driver = "rlm_sql_postgresql"
                        dialect = "postgresql"
                        server = "%3$s"
                        port = %4$s
                        login = "%5$s"
                        radius_db = "%6$s"
                        acct_table1 = "radacct"
                        acct_table2 = "radacct"
                        postauth_table = "radpostauth"
                        authcheck_table = "radcheck"
                        groupcheck_table = "radgroupcheck"
                        authreply_table = "radreply"
                        groupreply_table = "radgroupreply"
                        usergroup_table = "radusergroup"
                        client_table = "nas"
                        group_attribute = "SQL-Group"
                        pool {
                            start = 5
                            min = 3
                            max = 32
                            spare = 10
                            retry_delay = 1
                        }
                        $INCLUDE ${modconfdir}/sql/main/postgresql/queries.conf
                    }
                }
                server default {
                    listen {
                        type = auth
                        ipaddr = 127.0.0.1
                        port = %7$d
                    }
                    listen {
                        type = acct
                        ipaddr = 127.0.0.1
                        port = %8$d
                    }
                    authorize {
                        sql
                        pap
                    }
                    authenticate {
                        Auth-Type PAP {
                            pap
                        }
                    }
                    preacct {
                        update request {
                            &Acct-Unique-Session-Id := "%%{md5:%%{User-Name},%%{Acct-Session-Id},%%{NAS-IP-Address}}"
                        }
                    }
                    accounting {
                        sql
                    }
                    post-auth {
                        sql
                    }
                }
                """
                        .formatted(
                                directory,
                                secret,
                                address[0],
                                address[1],
                                place.user(),
                                place.database(),
                                ports[0],
                                ports[1]));
        process =
                new ProcessBuilder(PROGRAM.toString(), "-f", "-d", directory.toString())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start();
    }

    static boolean isInstalled() {
        return Files.isExecutable(PROGRAM);
    }

    long pid() {
        return process.pid();
    }

    void end() throws InterruptedException {
        process.destroy();
        process.waitFor();
    }
}
