package io.understudy.host.packages;

import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks dpkg or RPM. On a host with neither, nothing is installed. */
public final class Packages {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Path DPKG = Path.of("/var/lib/dpkg/status");

    private static final int MAX_ANSWERS = 256;

    /** A search of dpkg's files takes a tenth of a second, and is repeated every minute. */
    private static final Map<List<Object>, List<String>> ANSWERS = new ConcurrentHashMap<>();

    private Packages() {}

    public static boolean isDebian() {
        return Files.exists(DPKG);
    }

    /** Returns a number that changes with each run of dpkg; 0 without it. */
    public static long revision() {
        return DPKG.toFile().lastModified();
    }

    /** Returns the installed ones among these packages, with their versions. */
    public static Map<String, String> versions(Collection<String> names) throws IOException {
        Map<String, String> versions = new TreeMap<>();
        for (String line :
                query(
                        isDebian()
                                ? "dpkg-query -W -f '${db:Status-Status} ${Package} ${Version}\\n' -- \"$@\""
                                : "rpm -q --qf 'installed %{NAME} %{EVR}\\n' -- \"$@\"",
                        names)) {
            String[] words = line.split(" ", -1);
            if (words.length == 3 && !Set.of("not-installed", "config-files").contains(words[0])) {
                versions.put(words[1], words[2]);
            }
        }
        return versions;
    }

    /** Returns the packages that own these paths. A path that many share belongs to none. */
    public static Set<String> owners(Collection<String> paths) throws IOException {
        return ownersByPath(paths).values().stream()
                .flatMap(Set::stream)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** As {@link #owners}, for each path that has any. */
    public static Map<String, Set<String>> ownersByPath(Collection<String> paths)
            throws IOException {
        // dpkg knows a file below a merged /usr by only one of its names.
        List<String> spellings =
                paths.stream()
                        .flatMap(
                                path ->
                                        Stream.of(
                                                path,
                                                path.replaceFirst("^/usr/(lib|s?bin)/", "/$1/"),
                                                path.replaceFirst("^/(lib|s?bin)/", "/usr/$1/")))
                        .distinct()
                        .toList();
        Map<String, Set<String>> owners = new TreeMap<>();
        for (String line :
                query(
                        isDebian()
                                ? "dpkg-query -S -- \"$@\""
                                : "for file; do rpm -qf --qf '%{NAME}: ' -- \"$file\" && printf '%s\\n' \"$file\"; done",
                        spellings)) {
            if (line.matches("\\S+(, \\S+){0,9}: /.*")) {
                int end = line.indexOf(": /");
                String path = line.substring(end + 2);
                Stream.of(line.substring(0, end).split(", ", -1))
                        .forEach(
                                name ->
                                        owners.computeIfAbsent(
                                                        paths.contains(path) ? path : "/usr" + path,
                                                        any -> new TreeSet<>())
                                                .add(name.replaceFirst(":.*", "")));
            }
        }
        return owners;
    }

    /** Returns these packages, and the installed ones that are built from the same sources. */
    public static Set<String> withSiblings(Collection<String> names) throws IOException {
        List<String[]> installed = installed();
        Set<String> sources = sources(names);
        return installed.stream()
                .filter(row -> sources.contains(row[1]))
                .map(row -> row[0])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the names of the source packages of these packages. */
    public static Set<String> sources(Collection<String> names) throws IOException {
        return installed().stream()
                .filter(row -> names.contains(row[0]))
                .map(row -> row[1])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the name and the source of each installed package. */
    private static List<String[]> installed() throws IOException {
        return query(
                        isDebian()
                                ? "dpkg-query -W -f '${db:Status-Status} ${Package} ${source:Package}\\n' -- \"$@\""
                                : "rpm -qa --qf 'installed %{NAME} %{SOURCERPM}\\n' -- \"$@\" | sed 's/-[^- ]*-[^- ]*rpm$//'",
                        List.of("*"))
                .stream()
                .filter(line -> line.matches("installed \\S+ \\S+"))
                .map(line -> line.substring("installed ".length()).split(" ", -1))
                .toList();
    }

    /**
     * Returns the packages' top entries in /etc and /var, their units, and their cron and PAM
     * files.
     */
    public static List<String> contents(Collection<String> names) throws IOException {
        return query(
                (isDebian() ? "dpkg-query -L" : "rpm -ql")
                        + " -- \"$@\" | grep -E '^/(etc|etc/[^/]+|var/(lib|spool|cache)|(usr/)?lib/systemd/system)/[^/]+$|^/usr/sbin/sendmail$'",
                names);
    }

    /** Returns the command that installs a package; in any version if that is empty. */
    public static String installCommand(String name, String version) {
        return (isDebian() ? "apt install " : "dnf install ")
                + name
                + (version.isEmpty() ? "" : (isDebian() ? "=" : "-") + version);
    }

    /** Both tools fail if one argument is unknown, and still answer for the others. */
    private static List<String> query(String script, Collection<String> arguments)
            throws IOException {
        if (arguments.isEmpty()) {
            return List.of();
        }
        List<Object> question = List.of(script, List.copyOf(arguments), revision());
        List<String> known = ANSWERS.get(question);
        if (known != null) {
            return known;
        }
        Command command =
                Command.of(
                                Stream.concat(
                                                Stream.of("sh", "-c", script, "sh"),
                                                arguments.stream())
                                        .toList())
                        .ignoreErrors();
        command.environment().put("LC_ALL", "C");
        CommandResult result = command.run(LIMIT);
        if (result.timedOut()) {
            throw new PhrasedIOException("storage.command-late", script.split(" ", 2)[0]);
        }
        List<String> lines = result.output().lines().toList();
        if (ANSWERS.size() >= MAX_ANSWERS) {
            ANSWERS.clear();
        }
        if (isDebian()) {
            ANSWERS.put(question, lines);
        }
        return lines;
    }
}
