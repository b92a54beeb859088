package io.understudy.node.protect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cluster.document.SavedFile;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.parse.Checked;
import io.understudy.os.files.DurableFile;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads profiles: instances in the syntax of a group file, without name and address.
 *
 * @param directories the first that has a name counts
 */
record Profiles(List<Path> directories) {

    private static final String SUFFIX = ".yaml";

    static Profiles ofHost() {
        String home =
                System.getProperty("understudy.home", "/usr/lib/understudy")
                        .replaceFirst("/target/dist$", "");
        return new Profiles(
                List.of(Path.of("/etc/understudy/profiles"), Path.of(home, "config", "profiles")));
    }

    Map<String, Path> list() throws IOException {
        Map<String, Path> found = new TreeMap<>();
        for (Path directory : directories.stream().filter(Files::isDirectory).toList()) {
            for (Path file : DurableFile.list(directory)) {
                String name = file.getFileName().toString();
                if (name.endsWith(SUFFIX) || name.endsWith(".yml")) {
                    found.putIfAbsent(name.substring(0, name.lastIndexOf('.')), file);
                }
            }
        }
        return found;
    }

    /** Returns a profile after checking it as an instance; the error names the file. */
    static ObjectNode read(Path file) throws IOException {
        Object tree =
                accepted(file, YamlDocument.parse(accepted(file, SavedFile.text(file)))).tree();
        ObjectNode profile =
                GroupTrees.json(tree) instanceof ObjectNode map ? map : GroupTrees.object();
        JsonNode packages = profile.path("packages");
        if (!profile.path("services").has(0)
                || Stream.of("name", "home", "addresses").anyMatch(profile::has)
                || !(packages.isMissingNode() || packages.isArray())
                || !profile.path("convert-memory-tables").asText().matches("\\w*")) {
            throw new PhrasedIOException(
                    "protect.bad-profile", file, Phrase.of("protect.profile-form"));
        }
        ObjectNode group = GroupTrees.newGroup("profile", "alpha", "beta");
        group.withArrayProperty("instances").add(instanceKeys(profile).put("name", "profile"));
        accepted(file, GroupFile.read(GroupTrees.plain(group), ValidationContext.unknown()));
        return profile;
    }

    static ObjectNode instanceKeys(ObjectNode profile) {
        return profile.deepCopy().remove(List.of("packages", "convert-memory-tables"));
    }

    private static <T> T accepted(Path file, Checked<T> read) throws IOException {
        if (!read.isGood()) {
            throw new PhrasedIOException(
                    "protect.bad-profile",
                    file,
                    Phrase.join(
                                    read.problems().stream()
                                            .map(
                                                    one ->
                                                            Phrase.of(
                                                                    "problem",
                                                                    one.field()
                                                                            .replace(
                                                                                    "instances[0].",
                                                                                    ""),
                                                                    one.problem(),
                                                                    one.mend()))
                                            .toList())
                            .orElseThrow());
        }
        return read.orThrow();
    }
}
