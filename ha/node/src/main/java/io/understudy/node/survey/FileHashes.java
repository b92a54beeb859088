package io.understudy.node.survey;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.cluster.tls.NativeCrypto;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Hashes content, owner and mode of configuration files. A link counts by its target's name. */
final class FileHashes {

    static final int MAX_FILES = 2000;

    /** A larger file counts by its size. */
    private static final long MAX_BYTES = 1 << 20;

    /** Backup files of editors and package managers, and Understudy's own files. */
    private static final Pattern IGNORED =
            Pattern.compile(
                    ".*(~|\\.(swp|understudy-\\w+|dpkg-\\w+|ucf-\\w+|rpmnew|rpmsave)|/\\.understudy[^/]*|/(understudy-gate|zzzz-understudy)\\.conf)");

    private final List<Path> replicated;
    private final List<Path> excluded;
    private final Map<String, String> hashes = new TreeMap<>();

    /**
     * @param replicated is left out
     * @param excluded the parts of {@code replicated} that are not sent, and count all the same
     */
    FileHashes(List<Path> replicated, List<Path> excluded) {
        this.excluded = excluded;
        this.replicated = replicated;
    }

    /** Adds a file or tree; false if that exceeds {@link #MAX_FILES}. */
    boolean add(Path path) throws IOException {
        if (IGNORED.matcher(path.toString()).matches()
                || (replicated.stream().anyMatch(path::startsWith)
                        && excluded.stream().noneMatch(path::startsWith))) {
            return true;
        }
        if (hashes.size() >= MAX_FILES) {
            return false;
        }
        try {
            PosixFileAttributes found =
                    Files.readAttributes(
                            path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (found.isDirectory()) {
                for (Path entry : DurableFile.list(path).stream().sorted().toList()) {
                    if (!add(entry)) {
                        return false;
                    }
                }
            } else if (!found.isOther()) {
                hashes.put(path.toString(), hash(path, found));
            }
        } catch (NoSuchFileException absent) {
            // Its absence is what the comparison sees.
        }
        return true;
    }

    /** Adds a file by what counts of its text. */
    void add(String path, String text) {
        hashes.put(path, hash(text));
    }

    /**
     * Adds a link by itself, and then what it leads to; false if that exceeds {@link #MAX_FILES}.
     */
    boolean addWithTarget(Path path) throws IOException {
        return (!Files.isSymbolicLink(path) || add(path))
                && (!Files.exists(path) || add(path.toRealPath()));
    }

    static String hash(String text) {
        return HexFormat.of().formatHex(NativeCrypto.sha256().digest(text.getBytes(UTF_8)), 0, 12);
    }

    private static String hash(Path file, PosixFileAttributes found) throws IOException {
        MessageDigest digest = NativeCrypto.sha256();
        if (found.isSymbolicLink()) {
            digest.update(Files.readSymbolicLink(file).toString().getBytes(UTF_8));
        } else {
            digest.update(
                    List.of(
                                    found.owner().getName(),
                                    found.group().getName(),
                                    PosixFilePermissions.toString(found.permissions()),
                                    found.size())
                            .toString()
                            .getBytes(UTF_8));
            if (found.size() <= MAX_BYTES) {
                digest.update(Files.readAllBytes(file));
            }
        }
        return HexFormat.of().formatHex(digest.digest(), 0, 12);
    }

    Map<String, String> result() {
        return hashes;
    }
}
