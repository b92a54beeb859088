package io.understudy.core.pairing;

import io.understudy.core.peer.VersionSkew;
import io.understudy.core.view.ComparisonView;
import io.understudy.core.view.ComparisonView.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Whether two hosts fit one another: what does not is named with the command that mends it. */
public final class HostComparison {

    /** Logs of both nodes are read side by side. */
    private static final Duration CLOCKS_APART = Duration.ofSeconds(2);

    /** Disk that a database needs beside its copy while it is made. */
    private static final double ROOM = 1.2;

    /** Smaller differences are what the kernel keeps for itself. */
    private static final double AS_LARGE = 0.9;

    private static final long GIGABYTE = 1_000_000_000L;

    private final Side home;
    private final Side backup;
    private final List<Row> rows = new ArrayList<>();

    private HostComparison(Side home, Side backup) {
        this.home = home;
        this.backup = backup;
    }

    /**
     * A node with its host.
     *
     * @param node its name
     * @param version what it runs
     * @param traits what it says of its host
     * @param clockAheadMillis of the clock of whoever asked
     * @param serving what it says where instances are served
     */
    public record Side(
            String node,
            String version,
            HostTraits traits,
            long clockAheadMillis,
            ServingTraits serving) {}

    /**
     * The virtual address on the network.
     *
     * @param text as planned
     * @param rival the hardware address of another host that has it; empty: nobody
     */
    public record Sought(String text, Optional<String> rival) {}

    /**
     * Compares.
     *
     * @param wanted ports that the backup node will need
     * @param address the virtual one, if there is to be one
     */
    public static ComparisonView of(
            Side home, Side backup, List<Integer> wanted, Optional<Sought> address) {
        HostComparison made = new HostComparison(home, backup);
        made.versions();
        made.clocks();
        made.disk();
        made.databases();
        made.ports(wanted);
        address.ifPresent(made::address);
        made.directLink();
        made.machines();
        return new ComparisonView(
                home.node(),
                backup.node(),
                made.rows,
                made.rows.stream().anyMatch(row -> row.level().equals(Level.BLOCKS.name())));
    }

    /** How much a difference matters. */
    private enum Level {
        FITS,
        WARN,
        BLOCKS
    }

    private void add(String what, Object one, Object other, Level level, String mend) {
        boolean fits = level == Level.FITS;
        rows.add(
                new Row(
                        what,
                        Objects.toString(one, null),
                        Objects.toString(other, null),
                        level.name(),
                        fits ? null : backup.node(),
                        fits ? null : mend));
    }

    private static Level unless(boolean good, Level otherwise) {
        return good ? Level.FITS : otherwise;
    }

    private void versions() {
        VersionSkew skew = VersionSkew.between(home.version(), backup.version());
        Level level =
                skew == VersionSkew.SAME ? Level.FITS : skew.allowed() ? Level.WARN : Level.BLOCKS;
        add("understudy", home.version(), backup.version(), level, null);
        String one = home.traits().java();
        String other = backup.traits().java();
        add("java", one, other, unless(major(one).equals(major(other)), Level.WARN), null);
    }

    private static String major(String version) {
        return version == null ? "" : version.replaceFirst("[^0-9].*", "");
    }

    private void clocks() {
        long one = home.clockAheadMillis();
        long other = backup.clockAheadMillis();
        boolean near = Math.abs(one - other) <= CLOCKS_APART.toMillis();
        add("clock", one, other, unless(near, Level.WARN), "chronyc makestep");
        String zone = home.traits().zone();
        add(
                "zone",
                zone,
                backup.traits().zone(),
                unless(zone.equals(backup.traits().zone()), Level.WARN),
                "timedatectl set-timezone " + zone);
    }

    private void disk() {
        long needed = (long) (home.serving().databaseBytes() * ROOM);
        long free = backup.traits().freeBytes();
        Level level = free < needed ? Level.BLOCKS : unless(free >= needed + GIGABYTE, Level.WARN);
        add("disk", home.traits().freeBytes(), free, level, "df -h");
    }

    private void databases() {
        String one = home.serving().postgresql();
        String other = backup.serving().postgresql();
        boolean same = major(one).equals(major(other)) && other != null;
        // The stream of a newer one may hold what an older one does not know.
        Level level = !same ? Level.BLOCKS : unless(one.equals(other), Level.WARN);
        add("postgresql", one, other, level, "apt install postgresql-" + major(one));
        String account = home.serving().account();
        String others = backup.serving().account();
        add("account", account, others, unless(others != null, Level.BLOCKS), "useradd postgres");
    }

    private void ports(List<Integer> wanted) {
        if (wanted.isEmpty()) {
            return;
        }
        List<Integer> taken = backup.serving().taken().stream().filter(wanted::contains).toList();
        String listeners = taken.isEmpty() ? null : "ss -ltnp 'sport = :" + taken.get(0) + "'";
        add(
                "ports",
                said(wanted),
                taken.isEmpty() ? said(wanted) : said(taken),
                unless(taken.isEmpty(), Level.BLOCKS),
                listeners);
    }

    private static String said(List<Integer> ports) {
        return ports.stream()
                .map(String::valueOf)
                .collect(java.util.stream.Collectors.joining(", "));
    }

    private void address(Sought sought) {
        boolean free = sought.rival().isEmpty();
        add(
                "address",
                sought.text(),
                free ? sought.text() : sought.rival().get(),
                unless(free, Level.BLOCKS),
                null);
    }

    private void directLink() {
        String one = home.serving().direct();
        String other = backup.serving().direct();
        add("direct", one, other, unless((one == null) == (other == null), Level.WARN), null);
    }

    private void machines() {
        long memory = home.traits().memoryBytes();
        long others = backup.traits().memoryBytes();
        add("memory", memory, others, unless(others >= memory * AS_LARGE, Level.WARN), null);
        int processors = home.traits().processors();
        int fewer = backup.traits().processors();
        add("processors", processors, fewer, unless(fewer >= processors, Level.WARN), null);
        add("system", home.traits().system(), backup.traits().system(), Level.FITS, null);
    }
}
