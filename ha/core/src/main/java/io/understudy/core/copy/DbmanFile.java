package io.understudy.core.copy;

import io.understudy.core.config.database.ColdDatabase.Engine;
import io.understudy.core.config.parse.Lookalikes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads {@code dbman.conf}, the settings of the replaced system's nightly copies (DBMAN), into what
 * an instance of a group file says: {@code databases} and {@code copies}.
 *
 * <p><b>Known</b> from published material: lines {@code Key = Value}; {@code BackHoseIp}, the
 * standby's address, empty for a single machine; {@code ServerCount}; and for each database server
 * <i>n</i>, counted from 1, {@code iMCIPn}, {@code DBaseIPn}, {@code DBTypen} (1: SQL Server),
 * {@code DBInstancen} ({@code N/A}: none), {@code PrimaryDbPortn}, {@code PrimaryDbSaUserNamen},
 * {@code PrimaryDbSaPasswordn} and {@code DBCountn}, the number of databases there.
 *
 * <p><b>Assumed</b>, as the settings exist and the names of their keys are not published: {@code
 * BackupTime} (HH:MM, or an hour), {@code BackupPath}, {@code RestorePath}, and for database
 * <i>m</i> of server <i>n</i> {@code DBNamen_m}, {@code LocalBackupn_m}, {@code Transfern_m} and
 * {@code Restoren_m} (0 or 1). Where a file has other names for them, its lines are handed back.
 */
public final class DbmanFile {

    /** The longest file that is read, in characters; a real one has a few thousand. */
    public static final int MOST_CHARACTERS = 1 << 20;

    /** The platform's and the components' databases, as they are usually called. */
    public static final List<String> USUAL_DATABASES =
            List.of(
                    "aclm_db",
                    "config_db",
                    "icc_db",
                    "invent_db",
                    "monitor_db",
                    "perf_db",
                    "reportplat_db",
                    "syslog_db",
                    "ead",
                    "vlan_db",
                    "vnm_db");

    private static final Pattern LINE =
            Pattern.compile("([A-Za-z]+[0-9]*(?:_[0-9]+)?)[\\s\u00A0\u3000]*[=\uFF1D](.*)");
    private static final Pattern KEY =
            Pattern.compile("([A-Za-z]+[0-9]*(?:_[0-9]+)?)[\\s\u00A0\u3000]*[:\uFF1A]");
    private static final char UNKNOWN_LETTER = '\uFFFD';
    private static final Pattern TIME = Pattern.compile("([0-9]{1,2})(?::([0-9]{1,2}))?");

    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final List<Left> left = new ArrayList<>();

    private DbmanFile() {}

    /**
     * What came of a file.
     *
     * @param instance {@code databases} and {@code copies}, to be put into an instance of a group
     *     file; may still lack what {@code left} tells
     * @param standby the standby's address; empty: there was none
     * @param left what could not be taken, in the order of the file
     */
    public record Import(Map<String, Object> instance, Optional<String> standby, List<Left> left) {

        public Import {
            left = List.copyOf(left);
        }
    }

    /**
     * A line that could not be taken. Its value is not repeated: it may be a password.
     *
     * @param line counted from 1
     * @param key what stands before the equals sign, or the beginning of a line without one
     * @param why the cause, and what to do instead
     */
    public record Left(int line, String key, String why) {}

    /** A line: its key as written, and its value. */
    private record Entry(int line, String key, String value) {}

    /**
     * Reads a file.
     *
     * @param text its content
     * @param names the databases of servers for which the file names none, in the order of servers;
     *     empty: not known
     * @throws IllegalArgumentException if it is longer than {@link #MOST_CHARACTERS}
     */
    public static Import read(String text, List<String> names) {
        if (text.length() > MOST_CHARACTERS) {
            throw new IllegalArgumentException(
                    "The file has " + text.length() + " characters: it is not a dbman.conf.");
        }
        return new DbmanFile().readAll(text, new ArrayList<>(names));
    }

    private Import readAll(String text, List<String> names) {
        List<String> lines = text.replace("\uFEFF", "").lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            line(i + 1, Lookalikes.strip(lines.get(i)));
        }
        Optional<String> standby = take("backhoseip").filter(address -> !address.isBlank());
        Map<String, Object> copies = new LinkedHashMap<>();
        copies.put("mode", standby.isPresent() ? "standby" : "single");
        Optional.ofNullable(entries.remove("backuptime"))
                .ifPresent(e -> schedule(e).ifPresent(s -> copies.put("schedule", s)));
        path("backuppath").ifPresent(p -> copies.put("backup-path", p));
        path("restorepath").ifPresent(p -> copies.put("restore-path", p));
        int servers = take("servercount").flatMap(DbmanFile::number).orElse(1);
        List<Object> databases = new ArrayList<>();
        int most = Math.min(servers, entries.size());
        for (int server = 1; server <= most; server++) {
            server(server, names, databases);
        }
        entries.values()
                .forEach(e -> leave(e, "has no known equivalent; check whether it matters"));
        left.sort((a, b) -> Integer.compare(a.line(), b.line()));
        Map<String, Object> instance = new LinkedHashMap<>();
        instance.put("databases", databases);
        instance.put("copies", copies);
        return new Import(instance, standby, left);
    }

    private void line(int number, String line) {
        if (line.isEmpty() || line.startsWith("#") || line.startsWith(";")) {
            return;
        }
        Matcher matcher = LINE.matcher(line);
        if (!matcher.matches()) {
            // A line may be all password: only what stands where a key would is repeated.
            Matcher key = KEY.matcher(line);
            String shown = key.lookingAt() ? key.group(1) : "...";
            left.add(new Left(number, shown, "is not a line of the form Key = Value"));
            return;
        }
        String key = matcher.group(1);
        String bare = Lookalikes.bare(matcher.group(2));
        Entry entry = new Entry(number, key, bare.startsWith("/") ? bare : Lookalikes.plain(bare));
        if (bare.indexOf(UNKNOWN_LETTER) >= 0) {
            leave(entry, "has characters in an unknown encoding; save the file as UTF-8 first");
            return;
        }
        if (entries.putIfAbsent(key.toLowerCase(Locale.ROOT), entry) != null) {
            leave(entry, "appears twice; the first one was used");
        }
    }

    private void leave(Entry entry, String why) {
        left.add(new Left(entry.line(), entry.key(), why));
    }

    private Optional<String> take(String key) {
        return Optional.ofNullable(entries.remove(key)).map(Entry::value);
    }

    private static Optional<Integer> number(String text) {
        return text.matches("[0-9]{1,5}") ? Optional.of(Integer.valueOf(text)) : Optional.empty();
    }

    private Optional<String> schedule(Entry entry) {
        Matcher time = TIME.matcher(entry.value());
        if (time.matches()) {
            int hour = Integer.parseInt(time.group(1));
            int minute = time.group(2) == null ? 0 : Integer.parseInt(time.group(2));
            if (hour < 24 && minute < 60) {
                return Optional.of("%02d:%02d".formatted(hour, minute));
            }
        }
        leave(entry, "is not a time of day; write schedule: HH:MM under copies");
        return Optional.empty();
    }

    private Optional<String> path(String key) {
        Entry entry = entries.remove(key);
        if (entry != null && !entry.value().startsWith("/")) {
            leave(
                    entry,
                    "is not a path on this system; by default, backups are in the data directory");
            return Optional.empty();
        }
        return Optional.ofNullable(entry).map(Entry::value);
    }

    private void server(int server, List<String> names, List<Object> databases) {
        Optional<String> own = take("imcip" + server);
        Entry address = entries.remove("dbaseip" + server);
        Entry type = entries.remove("dbtype" + server);
        Entry port = entries.remove("primarydbport" + server);
        Entry count = entries.remove("dbcount" + server);
        Optional<String> user = take("primarydbsausername" + server);
        String passwordFile = "/etc/understudy/database-" + server + ".password";
        String secret = "is a password; write it into %s on each node, for its owner only";
        Optional.ofNullable(entries.remove("primarydbsapassword" + server))
                .ifPresent(e -> leave(e, secret.formatted(passwordFile)));
        Optional.ofNullable(entries.remove("dbinstance" + server))
                .filter(e -> !e.value().isEmpty() && !e.value().equalsIgnoreCase("N/A"))
                .ifPresent(e -> leave(e, "names an instance; here the port says which one it is"));
        List<Map<String, Object>> found = databases(server, count, names);
        Optional<Engine> engine = engine(type, port);
        if (engine.isEmpty()) {
            Entry cause = type != null ? type : port != null ? port : address;
            if (cause != null) {
                leave(
                        cause,
                        "is not PostgreSQL, MariaDB or MySQL, so the databases of server "
                                + server
                                + " are not backed up; move them to one of these first");
            }
            return;
        }
        if (address != null && own.isPresent() && !isHere(address.value(), own.get())) {
            leave(
                    address,
                    "is a separate host, so its databases are not backed up; make it a node"
                            + " of a group, or move them to the nodes");
            return;
        }
        for (Map<String, Object> database : found) {
            Map<String, Object> tree = new LinkedHashMap<>();
            tree.put("name", database.remove("name"));
            tree.put("engine", engine.get().name().toLowerCase(Locale.ROOT));
            tree.put("protection", "cold");
            Optional.ofNullable(port)
                    .flatMap(p -> number(p.value()))
                    .ifPresent(p -> tree.put("port", p));
            user.filter(u -> !u.isEmpty()).ifPresent(u -> tree.put("user", u));
            tree.put("password-file", passwordFile);
            tree.putAll(database);
            databases.add(tree);
        }
    }

    private static boolean isHere(String address, String own) {
        return address.equals(own) || address.startsWith("127.") || address.equals("localhost");
    }

    /** Returns names and choices of a server's databases. */
    private List<Map<String, Object>> databases(int server, Entry count, List<String> names) {
        int expected = Optional.ofNullable(count).flatMap(c -> number(c.value())).orElse(0);
        List<Map<String, Object>> found = new ArrayList<>();
        for (int i = 1; entries.containsKey("dbname" + server + "_" + i); i++) {
            String at = server + "_" + i;
            Map<String, Object> database = new LinkedHashMap<>();
            database.put("name", take("dbname" + at).orElseThrow());
            choice("localbackup" + at, "backup", database);
            choice("transfer" + at, "transfer", database);
            choice("restore" + at, "restore", database);
            found.add(database);
        }
        while (found.size() < expected && !names.isEmpty()) {
            found.add(new LinkedHashMap<>(Map.of("name", names.remove(0))));
        }
        if (found.size() < expected) {
            leave(
                    count,
                    "is %d, and %d of them are named; usual names are %s"
                            .formatted(expected, found.size(), String.join(", ", USUAL_DATABASES)));
        }
        return found;
    }

    private void choice(String key, String word, Map<String, Object> database) {
        Entry entry = entries.remove(key);
        if (entry == null) {
            return;
        }
        switch (entry.value().toLowerCase(Locale.ROOT)) {
            case "1", "true", "yes" -> database.put(word, true);
            case "0", "false", "no" -> database.put(word, false);
            default -> leave(entry, "is neither 0 nor 1; write " + word + ": true or false");
        }
    }

    /** The port tells more than a number whose meaning is known for SQL Server only. */
    private static Optional<Engine> engine(Entry type, Entry port) {
        String word = type == null ? "" : type.value().toLowerCase(Locale.ROOT);
        if (word.contains("mysql") || word.contains("mariadb")) {
            return Optional.of(Engine.MARIADB);
        }
        if (word.contains("postgres")) {
            return Optional.of(Engine.POSTGRESQL);
        }
        int number = Optional.ofNullable(port).flatMap(p -> number(p.value())).orElse(0);
        return List.of(Engine.POSTGRESQL, Engine.MARIADB).stream()
                .filter(engine -> engine.usualPort() == number)
                .findFirst();
    }
}
