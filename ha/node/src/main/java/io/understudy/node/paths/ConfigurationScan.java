package io.understudy.node.paths;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings of an application, whatever their syntax: the lines of its text files that are no
 * comments, and the targets of its links.
 */
public record ConfigurationScan(List<String> lines) {

    private static final int MAX_ENTRIES = 2_000;
    private static final int MAX_DEPTH = 6;
    private static final long MAX_BYTES = 256 << 10;

    /** Examples, backups and what is not enabled. */
    private static final Pattern UNUSED =
            Pattern.compile(
                    "\\.understudy.*|\\.git|.*(-available|~|\\.(proto|sample|example|dist|orig|bak|old|out|md|dpkg-\\w+|ucf-\\w+|rpm\\w+))|README.*");

    /** Outside /etc, only these are settings. */
    private static final Pattern SETTINGS =
            Pattern.compile(".*\\.(conf|cf|cfg|cnf|ini|ya?ml|toml|json|env|properties|xml)");

    private static final Pattern COMMENT =
            Pattern.compile("^\\s*([#;!*]|//|/\\*).*|\\s(#|//\\s).*");
    private static final Pattern WORD =
            Pattern.compile("(?<![\\p{L}\\p{N}_/.$})*~-])(/[\\p{L}\\p{N}_.@+-]+)++");

    /** A value that may have blanks in it. */
    private static final Pattern VALUE =
            Pattern.compile("[=\"']\\s*(/[^\"';\\p{Cntrl}]*[^\"';\\s/\\p{Cntrl}])");

    /** The ways in which servers say that they use people's home directories. */
    private static final String HOMES =
            "(?i)^\\[homes]|^(home_mailbox\\s*=\\s*\\S|UserDir\\s+(?!disabled))|[=:]\\s*(~|%h)/";

    /** Returns whether a replicated or compared path is worth a scan. */
    public static boolean holdsSettings(String path) {
        return path.matches("(/usr/local)?/etc/.*") && !PathRules.belongsToHost(path);
    }

    /** Reads files and directories. What cannot be read is left out. */
    public static ConfigurationScan of(Collection<String> roots) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String root : roots) {
            Files.walkFileTree(
                    Path.of(root),
                    Set.of(),
                    holdsSettings(root) ? MAX_DEPTH : 2,
                    new Reader(Path.of(root), lines));
        }
        return new ConfigurationScan(lines);
    }

    private static final class Reader extends SimpleFileVisitor<Path> {
        private final Path root;
        private final List<String> lines;
        private int entries;

        Reader(Path root, List<String> lines) {
            this.root = root;
            this.lines = lines;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
            return isUnused(directory) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            try {
                if (attributes.isSymbolicLink()) {
                    lines.add("\"" + file.toRealPath() + "\"");
                }
                boolean settings =
                        holdsSettings(root.toString())
                                || SETTINGS.matcher(file.toString()).matches();
                if (settings
                        && !isUnused(file)
                        && Files.isRegularFile(file)
                        && Files.size(file) <= MAX_BYTES) {
                    read(new String(Files.readAllBytes(file), UTF_8));
                }
            } catch (IOException dangling) {
                // It names nothing then.
            }
            return ++entries < MAX_ENTRIES ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException gone) {
            return FileVisitResult.CONTINUE;
        }

        private void read(String text) {
            if (text.indexOf('\0') < 0
                    && !text.startsWith("#!")
                    && !text.startsWith("-----BEGIN")) {
                text.replace("\ufeff", "")
                        .lines()
                        .map(line -> COMMENT.matcher(line).replaceFirst("").strip())
                        .filter(line -> !line.isEmpty())
                        .forEach(lines::add);
            }
        }

        private static boolean isUnused(Path path) {
            return UNUSED.matcher(String.valueOf(path.getFileName())).matches();
        }
    }

    /** Returns the absolute paths that it names and that exist, with the tables made from them. */
    public Set<Path> paths() {
        return Stream.concat(lines.stream(), Stream.of("/home").filter(any -> mentions(HOMES)))
                .filter(line -> line.contains("/"))
                .flatMap(
                        line ->
                                Stream.concat(
                                        WORD.matcher(line).results().map(found -> found.group()),
                                        VALUE.matcher(line).results().map(found -> found.group(1))))
                .distinct()
                .flatMap(
                        path ->
                                Stream.of("", ".db", ".lmdb", ".cdb")
                                        .map(suffix -> new File(path + suffix)))
                .filter(File::exists)
                .map(file -> file.toPath().normalize())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns whether a line has a match of a regular expression. */
    public boolean mentions(String pattern) {
        return lines.stream().anyMatch(Pattern.compile(pattern).asPredicate());
    }

    /**
     * Returns the values of a setting that is written as {@code NAME VALUE} or {@code NAME=VALUE}.
     */
    public List<String> values(String setting) {
        Pattern line =
                Pattern.compile("(?i)" + Pattern.quote(setting) + "[\\s=]+[\"']?(.*?)[\"']?");
        return lines.stream()
                .map(line::matcher)
                .filter(Matcher::matches)
                .map(found -> found.group(1))
                .toList();
    }
}
