package io.understudy.node.protect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.core.config.database.DatabaseConfiguration;
import io.understudy.core.config.files.MirrorConfiguration;
import io.understudy.core.node.NodeName;
import io.understudy.host.file.Mounts;
import io.understudy.host.packages.Packages;
import io.understudy.node.hostcheck.HostAnswers;
import io.understudy.node.hostcheck.HostCheck;
import io.understudy.node.paths.ConfigurationScan;
import io.understudy.node.paths.PathRules;
import io.understudy.storage.mirror.MirrorImages;
import io.understudy.text.Phrase;
import io.understudy.text.ShellWord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which of an instance's paths are mirrored rather than copied, and checks both hosts for
 * it.
 */
final class MirrorPlanner {

    /** Asks whether a host can have a mirror. */
    static final HostCheck<String, Host> HOST = new HostCheck<>("mirror", String.class, Host.class);

    private static final String ALL = "all";
    private static final int MAX_FILES = 500;

    /**
     * On the wire.
     *
     * @param obstacle null if there is none
     * @param enforcing whether SELinux does, with which mirrors are not tested
     */
    record Host(Phrase obstacle, boolean enforcing, long freeBytes) {}

    private final ProtectContext context;
    private final Draft draft;
    private final List<String> added = new ArrayList<>();
    private boolean isNew;

    MirrorPlanner(ProtectContext context, Draft draft) {
        this.context = context;
        this.draft = draft;
    }

    static Host examine(Path data) throws IOException {
        Path enforce = Path.of("/sys/fs/selinux/enforce");
        return new Host(
                MirrorImages.obstacle(data).orElse(null),
                Files.exists(enforce) && Files.readString(enforce).startsWith("1"),
                Files.getFileStore(data).getUsableSpace());
    }

    /** Returns the paths that enter the mirror. */
    List<String> added() {
        return added;
    }

    /** Moves the data directories from an instance's {@code files} to its {@code mirror}. */
    void arrange(ObjectNode instance) throws IOException {
        isNew = !instance.has("mirror");
        List<String> before =
                instance.at("/mirror/paths").valueStream().map(JsonNode::asText).toList();
        List<String> mirrored = new ArrayList<>(before);
        ArrayNode files = instance.withArrayProperty("files");
        for (String path : before) {
            if (draft.copied.contains(path)) {
                mirrored.remove(path);
                files.removeIf(one -> one.path("path").asText().equals(path))
                        .addObject()
                        .put("path", path);
            } else if (draft.values("local").contains(path)
                    || draft.values("compare").contains(path)) {
                mirrored.remove(path);
            }
        }
        for (String path : files.findValuesAsText("path")) {
            if (mirrored.stream().noneMatch(outer -> PathRules.within(path, outer))
                    && isWanted(path)) {
                mirrored.removeIf(inner -> PathRules.within(inner, path));
                mirrored.add(path);
                added.add(path);
            }
        }
        files.removeIf(
                one ->
                        mirrored.stream()
                                .anyMatch(
                                        outer ->
                                                PathRules.within(
                                                        one.path("path").asText(), outer)));
        mirrored.forEach(this::requireWhole);
        if (mirrored.isEmpty()) {
            instance.remove("mirror");
        } else {
            ObjectNode mirror = instance.withObjectProperty("mirror");
            mirrored.forEach(mirror.putArray("paths")::add);
            if (isNew) {
                mirror.put("port", freePort()).setAll(draft.mirrorKeys);
            }
        }
    }

    private boolean isWanted(String path) throws IOException {
        if (draft.mirrored.contains(path)) {
            return true;
        }
        boolean planned = draft.values("files").contains(path);
        return (planned || draft.mirrored.contains(ALL))
                && !draft.copied.contains(ALL)
                && !draft.copied.contains(path)
                && path.startsWith("/")
                && Files.isDirectory(Path.of(path))
                && !ConfigurationScan.holdsSettings(path)
                && (draft.listed.contains(path) || !hasPackagedFiles(path));
    }

    /** An update of the package on the standby would not reach them in a mirror. */
    private static boolean hasPackagedFiles(String path) throws IOException {
        try (Stream<Path> all = Files.walk(Path.of(path))) {
            return !Packages.owners(
                            all.filter(Files::isRegularFile)
                                    .limit(MAX_FILES)
                                    .map(Path::toString)
                                    .toList())
                    .isEmpty();
        } catch (UncheckedIOException changing) {
            return false;
        }
    }

    /** A mirror covers all that is below its directory. */
    private void requireWhole(String path) {
        Stream<String> mounts = Stream.empty();
        try {
            mounts =
                    added.contains(path)
                            ? Mounts.read().all().stream().map(one -> one.point().toString())
                            : mounts;
        } catch (IOException e) {
            draft.refuse("files", Trouble.describe(e));
        }
        Stream.of(mounts, draft.values("local").stream(), draft.values("compare").stream())
                .flatMap(paths -> paths)
                .filter(inner -> !inner.equals(path) && PathRules.within(inner, path))
                .findFirst()
                .ifPresent(
                        inner ->
                                draft.refuse(
                                        "files",
                                        Phrase.of(
                                                "protect.mirror-not-whole",
                                                path,
                                                inner,
                                                ShellWord.of(path))));
        if (added.contains(path) && !Files.isDirectory(Path.of(path))) {
            draft.refuse("files", Phrase.of("heard.files-no-directory", path));
        }
    }

    private int freePort() {
        Set<Integer> taken =
                context.instances()
                        .flatMap(
                                one ->
                                        Stream.concat(
                                                one
                                                        .mirror()
                                                        .map(MirrorConfiguration::port)
                                                        .stream(),
                                                one.databases().stream()
                                                        .map(DatabaseConfiguration::port)))
                        .collect(Collectors.toSet());
        return IntStream.iterate(MirrorConfiguration.DEFAULT_PORT, port -> port + 1)
                .filter(port -> !taken.contains(port))
                .findFirst()
                .orElseThrow();
    }

    /** Returns false if a host cannot mirror what is added. */
    boolean check(ObjectNode instance, NodeName backup) throws IOException {
        if (added.isEmpty()) {
            return true;
        }
        List<Path> directories = added.stream().map(Path::of).toList();
        long bytes =
                isNew ? MirrorImages.sizeFor(directories) : 2 * MirrorImages.bytesOf(directories);
        String space = Math.max(1, (bytes + (1 << 30) - 1) >> 30) + " GiB";
        HostAnswers<Host> hosts =
                context.hosts().ask(HOST, List.of(context.node().name(), backup), "");
        hosts.requireAll();
        int obstacles = draft.obstacles.size();
        hosts.facts()
                .forEach(
                        (node, host) ->
                                Optional.ofNullable(host.obstacle())
                                        .or(
                                                () ->
                                                        Optional.of(
                                                                        Phrase.of(
                                                                                "protect.mirror-no-space",
                                                                                space,
                                                                                context.data()))
                                                                .filter(
                                                                        any ->
                                                                                host.freeBytes()
                                                                                        < bytes))
                                        .or(
                                                () ->
                                                        Optional.of(
                                                                        Phrase.of(
                                                                                "protect.mirror-selinux"))
                                                                .filter(
                                                                        any ->
                                                                                host.enforcing()
                                                                                        && draft
                                                                                                .mirrored
                                                                                                .isEmpty()))
                                        .ifPresent(
                                                why ->
                                                        draft.refuse(
                                                                "files",
                                                                Phrase.of(
                                                                        "protect.cannot-mirror",
                                                                        node,
                                                                        why))));
        draft.warn("protect.mirror", space, context.data(), instance.at("/mirror/port").asText());
        return draft.obstacles.size() == obstacles;
    }
}
