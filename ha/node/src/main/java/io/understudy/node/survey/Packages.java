package io.understudy.node.survey;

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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks dpkg or RPM. On a host with neither, nothing is installed. */
public final class Packages {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Path DPKG = Path.of("/var/lib/dpkg/status");

    private Packages() {}

    private static boolean isDebian() {
        return Files.exists(DPKG);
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
        return query(
                        isDebian()
                                ? "dpkg-query -S -- \"$@\""
                                : "rpm -qf --qf '%{NAME}: /\\n' -- \"$@\"",
                        spellings)
                .stream()
                .filter(line -> line.matches("\\S+(, \\S+){0,9}: /.*"))
                .flatMap(line -> Stream.of(line.substring(0, line.indexOf(": /")).split(", ")))
                .map(name -> name.replaceFirst(":.*", ""))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the packages' entries in /etc, /var/lib and /etc/cron.d, and their units. */
    public static List<String> contents(Collection<String> names) throws IOException {
        return query(
                (isDebian() ? "dpkg-query -L" : "rpm -ql")
                        + " -- \"$@\" | grep -E '^/(etc|etc/cron.d|var/lib|(usr/)?lib/systemd/system)/[^/]+$'",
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
        return result.output().lines().toList();
    }
}
