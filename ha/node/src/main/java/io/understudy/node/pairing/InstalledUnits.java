package io.understudy.node.pairing;

import io.understudy.core.view.HostInventory.InstalledUnit;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the systemd services of this host that could be an application. */
public final class InstalledUnits {

    private static final Duration LIMIT = Duration.ofSeconds(8);
    private static final int MAX_UNITS = 1000;

    /** Templates, and what every host needs for itself. */
    private static final Pattern EXCLUDED =
            Pattern.compile(
                    "(.*@|(understudy|systemd|initrd|dbus)(-.*)?|.*getty.*|user(-runtime-dir)?@.*"
                            + "|sshd?|crond?|networking|NetworkManager.*)\\.service");

    private static final Set<String> UNUSABLE = Set.of("alias", "masked", "masked-runtime", "bad");

    private InstalledUnits() {}

    /** Returns whether every host needs this unit for itself. */
    public static boolean belongsToHost(String unit) {
        return EXCLUDED.matcher(unit).matches();
    }

    /** Returns them by name; none if systemd does not run this host. */
    static List<InstalledUnit> list() throws IOException {
        return Files.isDirectory(Path.of("/run/systemd/system"))
                ? parse(systemctl("list-unit-files"), systemctl("list-units"))
                : List.of();
    }

    private static String systemctl(String verb) throws IOException {
        CommandResult result =
                Command.of("systemctl", verb, "--type=service", "--no-legend", "--plain", "--full")
                        .run(LIMIT);
        if (!result.succeeded()) {
            throw new IOException("systemctl " + verb + " failed: " + result.lastLine());
        }
        return result.output();
    }

    /** Merges both lists: only the second has the instances of templates. */
    static List<InstalledUnit> parse(String unitFiles, String loadedUnits) {
        Map<String, Boolean> running = new TreeMap<>();
        rows(unitFiles, 2)
                .filter(row -> !UNUSABLE.contains(row[1]))
                .forEach(row -> running.put(row[0], false));
        rows(loadedUnits, 4)
                .filter(row -> row[1].equals("loaded"))
                .forEach(row -> running.put(row[0], row[3].equals("running")));
        return running.entrySet().stream()
                .limit(MAX_UNITS)
                .map(unit -> new InstalledUnit(unit.getKey(), unit.getValue()))
                .toList();
    }

    private static Stream<String[]> rows(String table, int columns) {
        return table.lines()
                .map(line -> line.strip().split("\\s+", -1))
                .filter(row -> row.length >= columns && row[0].endsWith(".service"))
                .filter(row -> !EXCLUDED.matcher(row[0]).matches());
    }
}
