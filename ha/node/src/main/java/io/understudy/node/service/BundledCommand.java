package io.understudy.node.service;

import io.understudy.host.process.JavaRuntime;
import io.understudy.os.files.DurableFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The start command of a service that {@code understudy service enable} added. The group names no
 * installation, so each node runs the service from the release that it runs itself.
 */
public final class BundledCommand {

    /** The directory with each service's settings, relative to the data directory. */
    public static final String SETTINGS_DIRECTORY = "service-settings";

    private static final String HOME = "understudy.home";
    private static final String HEAP = "UNDERSTUDY_SERVICE_HEAP";

    private BundledCommand() {}

    /** Returns the command as the group file has it. */
    public static List<String> of(String service) {
        String file = SETTINGS_DIRECTORY + "/" + service + "/" + service + ".properties";
        return List.of("understudy", service, "--config", file);
    }

    /** Returns the command to execute. Any other than such a start command stays as it is. */
    static List<String> resolve(List<String> command, Map<String, String> environment) {
        String home = System.getProperty(HOME, "");
        if (home.isEmpty()
                || BuiltInServices.COMMANDS.stream()
                        .map(BundledCommand::of)
                        .noneMatch(command::equals)) {
            return command;
        }
        try {
            return javaCommand(Path.of(home), command, environment);
        } catch (IOException e) {
            System.getLogger(BundledCommand.class.getName())
                    .log(System.Logger.Level.WARNING, "cannot read the installation in " + home, e);
            return command;
        }
    }

    /** Uses the options that {@code bin/understudy} gives to these services. */
    private static List<String> javaCommand(
            Path home, List<String> command, Map<String, String> environment) throws IOException {
        String defaultHeap = command.get(1).equals("radius") ? "1g" : "256m";
        String heap = environment.getOrDefault(HEAP, System.getenv().getOrDefault(HEAP, ""));
        List<String> words = new ArrayList<>();
        words.add(JavaRuntime.executable().toString());
        words.add("-Xmx" + (heap.isEmpty() ? defaultHeap : heap));
        words.addAll(
                List.of(
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:+UseSerialGC",
                        "-XX:-UsePerfData",
                        "-Xshare:auto",
                        "-D" + HOME + "=" + home));
        int java = Runtime.version().feature();
        if (java >= 24) {
            words.add("--enable-native-access=ALL-UNNAMED");
        }
        Path archive = home.resolve("cache/command-" + System.getProperty("java.version") + ".jsa");
        if (Files.isReadable(archive)) {
            words.add("-XX:SharedArchiveFile=" + archive);
            words.add("-Xlog:cds*=off" + (java >= 25 ? ",aot*=off" : ""));
        }
        words.addAll(List.of("-cp", classPath(home), "io.understudy.cli.Main"));
        words.addAll(command.subList(1, command.size()));
        return words;
    }

    private static String classPath(Path home) throws IOException {
        return DurableFile.list(home.resolve("lib/cli")).stream()
                .map(Path::toString)
                .filter(file -> file.endsWith(".jar"))
                .collect(Collectors.joining(File.pathSeparator));
    }
}
