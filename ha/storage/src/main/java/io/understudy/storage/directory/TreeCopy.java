package io.understudy.storage.directory;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.understudy.os.files.DurableFile;
import io.understudy.os.files.PrivateFiles;
import io.understudy.os.process.Command;
import io.understudy.os.process.CommandResult;
import io.understudy.text.PhrasedIOException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Copies a directory on this host exactly, with its hard links, holes and special files. Most of it
 * can be copied while it is in use. Understudy's own directory in it is left out.
 */
public record TreeCopy(Path source, Path target) {

    /** The directory at the top of a tree in which Understudy keeps its own files. */
    public static final String OWN = DirectoryState.MARKER;

    private static final Duration LIMIT = Duration.ofDays(2);
    private static final List<String> OF_DIRECTORY = List.of("uid", "gid", "mode");

    /** Copies it while it may change; returns the time for {@link #finish}. */
    public Instant begin(Clock wall) throws IOException {
        Instant since = wall.instant().minus(FileEntry.Stamp.RESOLUTION);
        // From now on, a write through a mapping changes the file's times.
        DurableFile.syncFileSystem(source);
        DurableFile.removeTree(target);
        Files.createDirectories(target);
        // Files may vanish meanwhile. Any other failure comes again.
        var unused = Command.of("cp", "-ax", source + "/.", target.toString()).run(LIMIT);
        return since;
    }

    /** Copies what has changed since {@link #begin}, and compares. Nothing may write any more. */
    public void finish(Instant since) throws IOException {
        List<Path> changed = new ArrayList<>();
        prepare(Path.of(""), since, changed);
        String names =
                changed.stream()
                        .map(path -> "./" + FileNames.encode(path) + "\0")
                        .collect(Collectors.joining());
        require(
                Command.of(
                                "sh",
                                "-c",
                                "cd \"$0\" && xargs -0r cp -ax --parents -t \"$1\"",
                                source.toString(),
                                target.toString())
                        .input(new ByteArrayInputStream(names.getBytes(ISO_8859_1))));
        changed.clear();
        prepare(Path.of(""), Instant.MAX, changed);
        if (!changed.isEmpty()) {
            throw new PhrasedIOException("heard.files-changing", source.resolve(changed.get(0)));
        }
    }

    /** Deletes from a copied directory what is outdated, and lists what it lacks then. */
    private void prepare(Path directory, Instant since, List<Path> lacking) throws IOException {
        Path from = source.resolve(directory);
        Path to = target.resolve(directory);
        for (Path entry : DurableFile.list(to)) {
            if (entry.equals(target.resolve(OWN))
                    || !Files.exists(from.resolve(entry.getFileName()), NOFOLLOW_LINKS)) {
                DurableFile.removeTree(entry);
            }
        }
        for (Path entry : DurableFile.list(from)) {
            Path name = directory.resolve(entry.getFileName());
            Path copy = target.resolve(name);
            if (entry.equals(source.resolve(OWN))) {
                continue;
            }
            if (Files.isDirectory(entry, NOFOLLOW_LINKS)
                    && Files.isDirectory(copy, NOFOLLOW_LINKS)) {
                prepare(name, since, lacking);
            } else if (!isCurrent(entry, copy, since)) {
                DurableFile.removeTree(copy);
                lacking.add(name);
            }
        }
        for (String attribute : OF_DIRECTORY) {
            Object wanted = Files.getAttribute(from, "unix:" + attribute);
            if (!wanted.equals(Files.getAttribute(to, "unix:" + attribute))) {
                Files.setAttribute(to, "unix:" + attribute, wanted);
            }
        }
    }

    private static boolean isCurrent(Path file, Path copy, Instant since) throws IOException {
        String compared = "unix:uid,gid,mode,size,lastModifiedTime";
        return Files.exists(copy, NOFOLLOW_LINKS)
                && Files.readAttributes(file, compared, NOFOLLOW_LINKS)
                        .equals(Files.readAttributes(copy, compared, NOFOLLOW_LINKS))
                && ((FileTime) Files.getAttribute(file, "unix:ctime", NOFOLLOW_LINKS))
                        .toInstant()
                        .isBefore(since);
    }

    /** Copies all of it durably, after what the target holds was moved to its own directory. */
    public void replace(String asideName) throws IOException {
        Path aside =
                Files.createDirectories(
                                Files.createDirectories(target).resolve(OWN),
                                PrivateFiles.NEW_DIRECTORY)
                        .resolve(asideName);
        for (Path entry : DurableFile.list(target)) {
            if (!entry.endsWith(OWN)) {
                Files.move(entry, Files.createDirectories(aside).resolve(entry.getFileName()));
            }
        }
        require(Command.of("cp", "-a", source + "/.", target.toString()));
        DurableFile.syncFileSystem(target);
    }

    private static void require(Command copy) throws IOException {
        CommandResult result = copy.run(LIMIT);
        if (!result.succeeded()) {
            throw new PhrasedIOException("storage.command-failed", "cp", result.lastLine());
        }
    }
}
