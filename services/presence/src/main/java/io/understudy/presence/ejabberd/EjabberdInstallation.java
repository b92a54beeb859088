package io.understudy.presence.ejabberd;

import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An ejabberd that is installed on this host.
 *
 * @param directory its Erlang application
 * @param libraries the directories in which Erlang finds it and its dependencies
 */
public record EjabberdInstallation(Path directory, List<Path> libraries) {

    /** Where the distribution's packages are installed. */
    public static final Path SYSTEM_PREFIX = Path.of("/usr");

    private static final Pattern VERSION = Pattern.compile("\\{vsn,\\s*\"(\\d+)\\.(\\d+)");

    /** Returns whether the distribution's ejabberd and its PostgreSQL driver are installed. */
    public static boolean isInstalled() {
        try {
            for (Path library : find(SYSTEM_PREFIX).libraries()) {
                if (firstApplication(library, "p1_pgsql").isPresent()) {
                    return true;
                }
            }
            return false;
        } catch (IOException missing) {
            return false;
        }
    }

    /**
     * Debian has ejabberd in the directory of the architecture, others among Erlang's libraries.
     */
    static EjabberdInstallation find(Path prefix) throws IOException {
        List<Path> libraries = new ArrayList<>();
        if (Files.isDirectory(prefix.resolve("lib"))) {
            DurableFile.list(prefix.resolve("lib")).stream()
                    .filter(one -> one.getFileName().toString().contains("-linux-"))
                    .forEach(libraries::add);
        }
        libraries.addAll(
                List.of(prefix.resolve("lib/erlang/lib"), prefix.resolve("lib64/erlang/lib")));
        libraries.removeIf(one -> !Files.isDirectory(one));
        for (Path library : libraries) {
            Optional<Path> found = firstApplication(library, "ejabberd");
            if (found.isPresent()) {
                return new EjabberdInstallation(found.get(), List.copyOf(libraries));
            }
        }
        throw new IOException(
                prefix.equals(SYSTEM_PREFIX)
                        ? "ejabberd is not installed: apt install ejabberd erlang-p1-pgsql"
                        : "there is no ejabberd in "
                                + prefix.resolve("lib")
                                + "; correct presence.ejabberd-prefix");
    }

    private static Optional<Path> firstApplication(Path library, String name) throws IOException {
        try (DirectoryStream<Path> candidates = Files.newDirectoryStream(library, name + "*")) {
            for (Path one : candidates) {
                if (Files.exists(one.resolve("ebin/" + name + ".app"))) {
                    return Optional.of(one);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the application file, which changes with each upgrade. */
    Path descriptor() {
        return directory.resolve("ebin/ejabberd.app");
    }

    /** Returns whether it has the option {@code update_sql_schema}, which came with 23.10. */
    boolean updatesSchema() throws IOException {
        Matcher version = VERSION.matcher(Files.readString(descriptor()));
        if (!version.find()) {
            throw new IOException(descriptor() + " names no version; reinstall ejabberd");
        }
        return Integer.parseInt(version.group(1)) * 100 + Integer.parseInt(version.group(2))
                >= 2310;
    }
}
