package io.understudy.storage.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.understudy.core.view.HostInventory.InstalledServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstalledServersTest {

    @TempDir Path varLib;

    @Test
    void runningPostgresServersAreFoundWithTheirPortsUnlessAdoptedOrSetAside() throws IOException {
        String pidFile = "4711\n/data\n1798668000\n5433\n/run/postgresql\n";
        write("postgresql/15/main/postmaster.pid", pidFile);
        write("postgresql/15/main.aside-20270105/postmaster.pid", pidFile);
        write("postgresql/15/starting/postmaster.pid", "4712\n");
        write("postgresql/15/stopped/PG_VERSION", "15\n");
        write("postgresql/16/main/postmaster.pid", pidFile);
        write("postgresql/16/main/understudy.adopted", "");
        write("pgsql/data/postmaster.pid", pidFile.replace("5433", "5432"));

        assertEquals(
                List.of(
                        new InstalledServer("postgresql", varLib + "/postgresql/15/main", 5433),
                        new InstalledServer("postgresql", varLib + "/pgsql/data", 5432)),
                InstalledServers.below(varLib));
    }

    @Test
    void mySqlIsDistinguishedFromMariaDbByItsDataDictionary() throws IOException {
        write("mysql/mysql/general_log.CSV", "");
        assertEquals("mariadb", InstalledServers.below(varLib).get(0).engine());
        write("mysql/mysql.ibd", "");
        assertEquals("mysql", InstalledServers.below(varLib).get(0).engine());
    }

    private void write(String name, String text) throws IOException {
        Path file = varLib.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
