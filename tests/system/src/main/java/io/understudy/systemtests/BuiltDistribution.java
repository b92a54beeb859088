package io.understudy.systemtests;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code bin/understudy} runs, as the build put it together.
 *
 * @param home the directory target/dist
 * @param jdk runs its commands and members
 */
public record BuiltDistribution(Path home, Jdk jdk) {

    /** The system property that names the directory. */
    public static final String PROPERTY = "understudy.home";

    /**
     * Finds the distribution: by the system property, else under the working directory or above. It
     * runs on the JDK that {@code bin/understudy} picks.
     *
     * @throws IllegalStateException if there is none
     */
    public static BuiltDistribution find() {
        String named = System.getProperty(PROPERTY, "");
        Path here = Path.of("").toAbsolutePath();
        for (Path d = here; named.isEmpty() && d != null; d = d.getParent()) {
            if (Files.isRegularFile(d.resolve("target/dist/understudy.war"))) {
                named = d.resolve("target/dist").toString();
            }
        }
        Path home = Path.of(named).toAbsolutePath();
        if (named.isEmpty() || !Files.isRegularFile(home.resolve("understudy.war"))) {
            throw new IllegalStateException(
                    "There is no distribution in '" + named + "'; make it with: mvn package");
        }
        return new BuiltDistribution(home, Jdk.pickedBy(launcher(home)));
    }

    /** Returns the directory of its sources. */
    Path checkout() {
        return home.getParent().getParent();
    }

    /** Returns the script {@code bin/understudy}. */
    Path launcher() {
        return launcher(home);
    }

    private static Path launcher(Path home) {
        return home.getParent().resolveSibling("bin/understudy");
    }

    /** Returns this distribution on Java 17, which Payara Server 6 and version 0.1 need. */
    BuiltDistribution onJava17() {
        return new BuiltDistribution(
                home,
                Jdk.forPayara(6)
                        .orElseThrow(() -> new IllegalStateException("JDK 17 is not installed")));
    }

    /** Keeps {@code bin/understudy} from building again what Maven alone has built. */
    void markBuilt() throws IOException {
        Files.write(home.resolve(".built"), new byte[0]);
    }

    /** Returns the command line of {@code understudy} followed by {@code arguments}. */
    public List<String> command(List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(jdk.java());
        command.addAll(
                List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:-UsePerfData",
                        "-Xshare:auto",
                        "-Xmx48m"));
        if (System.getProperty("user.name").equals("root")
                && !arguments.isEmpty()
                && List.of("node", "witness").contains(arguments.get(0))) {
            // As in bin/understudy.
            command.addAll(
                    List.of(
                            "-XX:ThreadPriorityPolicy=1",
                            "-XX:CompilerThreadPriority=0",
                            "-Dunderstudy.urgent=true"));
            if (jdk.feature() >= 25) {
                command.addAll(
                        List.of(
                                "-XX:JavaPriority10_To_OSPriority=-15",
                                "-XX:JavaPriority9_To_OSPriority=-10"));
            }
        }
        Path archive = home.resolve("cache/command-" + jdk.version() + ".jsa");
        if (Files.exists(archive)) {
            String silent = jdk.feature() < 25 ? "-Xlog:cds*=off" : "-Xlog:cds*=off,aot*=off";
            command.addAll(List.of("-XX:SharedArchiveFile=" + archive, silent));
        }
        command.add("--enable-native-access=ALL-UNNAMED");
        command.addAll(List.of("-D" + PROPERTY + "=" + home, "-cp", classPath()));
        command.add("io.understudy.cli.Main");
        command.addAll(arguments);
        return command;
    }

    /** Returns the class path of the command, which also holds the demo's service. */
    public String classPath() {
        try (Stream<Path> jars = Files.list(home.resolve("lib/cli"))) {
            return jars.map(Path::toString)
                    .filter(name -> name.endsWith(".jar"))
                    .sorted()
                    .collect(Collectors.joining(File.pathSeparator));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
