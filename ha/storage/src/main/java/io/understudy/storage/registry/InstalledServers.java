package io.understudy.storage.registry;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.understudy.core.view.HostInventory.InstalledServer;
import io.understudy.os.files.DurableFile;
import io.understudy.storage.data.CopyDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds the database servers that could be adopted, in Debian's and Red Hat's layouts. */
public final class InstalledServers {

    private static final int MYSQL_PORT = 3306;

    /** The index of the port among the lines of postmaster.pid. */
    private static final int PORT_LINE = 3;

    private InstalledServers() {}

    /** Returns the servers below a host's /var/lib. A PostgreSQL counts only while it runs. */
    public static List<InstalledServer> below(Path varLib) throws IOException {
        List<InstalledServer> found = new ArrayList<>();
        addPostgres(varLib.resolve("postgresql"), 2, found);
        addPostgres(varLib.resolve("pgsql"), 2, found);
        Path mysql = varLib.resolve("mysql");
        if (isCandidate(mysql) && Files.isDirectory(mysql.resolve("mysql"))) {
            String engine = Files.exists(mysql.resolve("mysql.ibd")) ? "mysql" : "mariadb";
            found.add(new InstalledServer(engine, mysql.toString(), MYSQL_PORT));
        }
        return found;
    }

    private static void addPostgres(Path directory, int depth, List<InstalledServer> found)
            throws IOException {
        if (!isCandidate(directory)) {
            return;
        }
        Path pidFile = directory.resolve("postmaster.pid");
        if (Files.isRegularFile(pidFile)) {
            List<String> lines = Files.readAllLines(pidFile, ISO_8859_1);
            if (lines.size() > PORT_LINE && lines.get(PORT_LINE).matches("\\d{1,5}")) {
                int port = Integer.parseInt(lines.get(PORT_LINE));
                found.add(new InstalledServer("postgresql", directory.toString(), port));
            }
        } else if (depth > 0) {
            for (Path entry : DurableFile.list(directory)) {
                addPostgres(entry, depth - 1, found);
            }
        }
    }

    /** Set-aside and restored copies lie beside a data directory, with a suffix after a dot. */
    private static boolean isCandidate(Path directory) {
        return Files.isDirectory(directory)
                && Files.isReadable(directory)
                && !directory.getFileName().toString().contains(".")
                && !Files.exists(directory.resolve(CopyDirectory.ADOPTED));
    }
}
