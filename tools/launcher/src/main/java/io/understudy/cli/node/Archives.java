package io.understudy.cli.node;

import io.understudy.cli.archive.ArchiveMaker;
import io.understudy.cli.archive.ClassArchive;
import io.understudy.cli.archive.ClassLists;
import io.understudy.cli.archive.MemoryFile;
import io.understudy.cli.remote.NodeSetup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The class archives of what a launcher starts, and of the command itself. They lie in the
 * distribution if this user may write there, else in the member's data directory.
 */
final class Archives {

    private static final String DIRECTORY = "cache";
    private static final long MEGABYTE = 1L << 20;

    private final Distribution distribution;
    private final boolean shared;
    private final Path directory;

    /**
     * @param data the member's data directory
     */
    Archives(Distribution distribution, Path data) {
        this.distribution = distribution;
        this.shared = distribution.holdsCaches();
        this.directory = (shared ? distribution.home() : data).resolve(DIRECTORY);
    }

    /** Returns the archive of {@code understudy} itself, as the whole distribution knows it. */
    static ClassArchive command(Distribution distribution) {
        List<String> program = new ArrayList<>(List.of("-cp", distribution.commandClassPath()));
        if (Runtime.version().feature() >= 24) {
            // The archived module graph is used only with the options of bin/understudy.
            program.add("--enable-native-access=ALL-UNNAMED");
        }
        return new ClassArchive(
                distribution.home().resolve(DIRECTORY),
                "command",
                program,
                distribution.jars("cli"));
    }

    ClassArchive witness() {
        return new ClassArchive(
                directory,
                "witness",
                List.of("-cp", distribution.witnessClassPath()),
                distribution.jars("witness"));
    }

    ClassArchive server() {
        List<Path> jars = new ArrayList<>(distribution.jars(Distribution.payaraJars()));
        jars.addAll(distribution.jars(NodeJars.DIRECTORY));
        return new ClassArchive(
                directory, "server", List.of("-jar", distribution.payara().toString()), jars);
    }

    /**
     * Returns where a process notes what it loads. A JVM stops all its threads behind a blocked
     * write to this file, so it is not on a disk if that can be avoided.
     */
    static Path classes(Path run) {
        return ClassList.IN_MEMORY
                .map(MemoryFile::path)
                .orElse(run.resolve("tmp").resolve("classes"));
    }

    /** Created on first use: only a launcher needs it. */
    private static final class ClassList {
        static final Optional<MemoryFile> IN_MEMORY = MemoryFile.create();
    }

    /**
     * Begins to make what does not fit, once the member runs.
     *
     * @param own the archive of the server process, none if it has none
     */
    ArchiveMaker make(
            NodeSetup setup, DataDirectory data, BooleanSupplier ready, List<ClassArchive> own) {
        List<ArchiveMaker.Job> jobs = new ArrayList<>();
        if (shared) {
            jobs.add(commandJob(setup, data));
        }
        for (ClassArchive archive : own) {
            long memory = archive.kind().equals("server") ? 1500 : 500;
            ArchiveMaker.ClassList noted = ClassLists.noted(classes(data.run()));
            jobs.add(
                    new ArchiveMaker.Job(
                            archive, ClassLists.with(noted, ofAMove(archive)), memory * MEGABYTE));
        }
        return new ArchiveMaker(Distribution.java(), ready, jobs).start();
    }

    /** A member's first move loads what its start has not: these jars go into the archive whole. */
    private static List<Path> ofAMove(ClassArchive archive) {
        return named(archive, "understudy-(core|cluster|host|node)\\b.*");
    }

    private static List<Path> named(ClassArchive archive, String pattern) {
        return archive.jars().stream()
                .filter(jar -> jar.getFileName().toString().matches(pattern))
                .toList();
    }

    /** The command that people give most stands for all; the launcher's own classes come whole. */
    private ArchiveMaker.Job commandJob(NodeSetup setup, DataDirectory data) {
        ClassArchive archive = command(distribution);
        List<String> status = new ArrayList<>(archive.program());
        status.addAll(List.of("io.understudy.cli.Main", "status", "--url", setup.url()));
        status.addAll(List.of("--token-file", data.tokenFile().toString()));
        List<Path> own = named(archive, "understudy-(cli|host)\\.jar");
        return new ArchiveMaker.Job(
                archive, ClassLists.with(ClassLists.rehearsed(status), own), 500 * MEGABYTE);
    }
}
