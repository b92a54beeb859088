package io.understudy.cli.node;

import io.understudy.host.process.JavaRuntime;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Payara Server's own command line tool, run as a child process. */
final class Asadmin {

    /** Making a domain makes keys, which takes some seconds; a busy host needs a multiple. */
    private static final Duration LIMIT = Duration.ofSeconds(120);

    private final Path home;

    Asadmin(Path home) {
        this.home = home;
    }

    /** Returns where an installation keeps it. */
    static Path jar(Path home) {
        return home.resolve("glassfish/lib/client/appserver-cli.jar");
    }

    /**
     * Runs a local subcommand; no secret may be among its arguments.
     *
     * @return the lines that it printed
     * @throws IOException if it fails, with what it printed, or does not end in time
     */
    List<String> run(List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Distribution.java());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m"));
        // What it prints is read here, so it must not depend on the user's language.
        command.addAll(List.of("-Duser.language=en", "-Duser.country=US"));
        command.addAll(List.of("-jar", jar(home).toString()));
        command.addAll(List.of("--interactive=false"));
        command.addAll(arguments);
        Command asadmin = Command.of(command);
        // It selects the server's JVM options for the Java in JAVA_HOME, not for its own.
        asadmin.environment()
                .put("JAVA_HOME", JavaRuntime.executable().getParent().getParent().toString());
        CommandResult result = asadmin.run(LIMIT);
        List<String> lines = result.output().lines().map(String::strip).toList();
        if (!result.succeeded()) {
            throw new IOException(
                    "asadmin exited with status "
                            + result.status()
                            + ": "
                            + String.join(" ", lines));
        }
        return lines;
    }
}
