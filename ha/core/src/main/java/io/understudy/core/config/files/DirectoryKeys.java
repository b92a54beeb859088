package io.understudy.core.config.files;

import io.understudy.core.config.parse.Keys;
import io.understudy.core.config.parse.Section;
import io.understudy.core.config.parse.ValueType;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys of an entry of {@code files}. */
public final class DirectoryKeys {

    public static final ValueType<List<DirectoryConfiguration>> KIND =
            ValueType.list("[directories](#files)", DirectoryKeys::directory, DirectoryKeys::check);

    private static final Duration DEFAULT_MAX_LAG = Duration.ofSeconds(30);

    private static final int MOST_PATTERNS = 64;

    private static final ValueType<List<ExcludePattern>> PATTERNS =
            ValueType.TEXTS
                    .checked(DirectoryKeys::checkPatterns)
                    .as(
                            texts ->
                                    texts.stream()
                                            .flatMap(text -> ExcludePattern.parse(text).stream())
                                            .toList(),
                            patterns -> patterns.stream().map(ExcludePattern::toString).toList())
                    .called("a list of patterns");

    /** Replicating one of these would give the standby the active node's identity. */
    private static final Set<String> SYSTEM_DIRECTORIES =
            Set.of(
                    "/",
                    "/boot",
                    "/dev",
                    "/etc",
                    "/etc/understudy",
                    "/proc",
                    "/run",
                    "/sys",
                    "/usr",
                    "/var",
                    "/var/lib");

    /** What a node keeps in its data directory. */
    private static final Set<String> NODE_DIRECTORIES =
            Set.of(
                    "",
                    "access",
                    "audit",
                    "backup-state",
                    "cache",
                    "configuration",
                    "console-authority",
                    "copies",
                    "databases",
                    "decisions",
                    "events",
                    "file-replication",
                    "gates",
                    "holds",
                    "jobs",
                    "leases",
                    "ledger",
                    "logs",
                    "member",
                    "notices",
                    "people",
                    "presence",
                    "procedures",
                    "protection",
                    "radius",
                    "removals",
                    "run",
                    "served",
                    "service-settings",
                    "services");

    private DirectoryKeys() {}

    public static DirectoryConfiguration directory(Keys<DirectoryConfiguration> keys) {
        return new DirectoryConfiguration(
                keys.required(
                                "path",
                                ValueType.PATH.as(DirectoryKeys::normalise, path -> path),
                                "/var/www",
                                d -> d.path())
                        .describe("the same on both nodes"),
                keys.rare(
                                "max-lag",
                                ValueType.duration(Duration.ofSeconds(5), Duration.ofHours(24)),
                                DEFAULT_MAX_LAG,
                                d -> d.maxLag())
                        .describe("with older files the standby does not take over automatically"),
                keys.rare("exclude", PATTERNS, List.of(), d -> d.exclude())
                        .describe(
                                "what is [not replicated](../operate/file-replication.md#excluding-files)"));
    }

    private static void checkPatterns(Section section, String key, List<String> patterns) {
        if (patterns.size() > MOST_PATTERNS) {
            section.report(
                    key,
                    Phrase.of("files.exclude-too-many", MOST_PATTERNS),
                    Phrase.of("files.exclude-too-many.next"));
        }
        for (int i = 0; i < patterns.size(); i++) {
            if (ExcludePattern.parse(patterns.get(i)).isEmpty()) {
                section.report(
                        key + "[" + i + "]",
                        Phrase.of("files.no-pattern"),
                        Phrase.of("files.no-pattern.next"));
            }
        }
    }

    /** Returns whether a path within the data directory is one of the node's own. */
    public static boolean belongsToNode(String relative) {
        return NODE_DIRECTORIES.contains(relative.split("/", 2)[0]);
    }

    /** Returns whether an absolute path is one of the host's own directories. */
    public static boolean belongsToHost(String path) {
        return SYSTEM_DIRECTORIES.contains(path);
    }

    public static String normalise(String path) {
        return Stream.of(path.split("/"))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .collect(Collectors.joining("/", path.startsWith("/") ? "/" : "", ""));
    }

    private static void check(Section section, DirectoryConfiguration directory) {
        String path = directory.path();
        boolean refused = path.startsWith("/") ? belongsToHost(path) : belongsToNode(path);
        if (section.isGood("path") && refused) {
            section.report("path", Phrase.of("files.of-host"), Phrase.of("files.of-host.next"));
        }
        for (ExcludePattern pattern : directory.exclude()) {
            if (path.startsWith("/") && pattern.toString().startsWith(path + "/")) {
                String relative = pattern.toString().substring(path.length());
                section.report(
                        "exclude",
                        Phrase.of("files.exclude-absolute", pattern.toString()),
                        Phrase.of("files.exclude-absolute.next", relative));
            }
        }
    }
}
