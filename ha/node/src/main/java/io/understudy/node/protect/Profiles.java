package io.understudy.node.protect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.understudy.cluster.document.SavedFile;
import io.understudy.cluster.document.YamlDocument;
import io.understudy.core.config.groupfile.GroupFile;
import io.understudy.core.config.groupfile.ValidationContext;
import io.understudy.core.config.parse.Checked;
import io.understudy.node.paths.ConfigurationScan;
import io.understudy.os.files.DurableFile;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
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
        return read(file.toString(), accepted(file.toString(), SavedFile.text(file)));
    }

    static ObjectNode read(String file, String text) throws IOException {
        Object tree = accepted(file, YamlDocument.parse(text)).tree();
        ObjectNode profile =
                GroupTrees.json(tree) instanceof ObjectNode map ? map : GroupTrees.object();
        JsonNode packages = profile.path("packages");
        if (!profile.path("services").has(0)
                || Stream.of("name", "home", "addresses").anyMatch(profile::has)
                || !(packages.isMissingNode() || packages.isArray())
                || !hasValidRequirements(profile)
                || !profile.path("convert-memory-tables").asText().matches("\\w*")) {
            throw new PhrasedIOException(
                    "protect.bad-profile", file, Phrase.of("protect.profile-form"));
        }
        ObjectNode group = GroupTrees.newGroup("profile", "alpha", "beta");
        ObjectNode instance = instanceKeys(profile).put("name", "profile");
        // A unit may be a pattern here.
        instance.findParents("unit")
                .forEach(
                        service ->
                                ((ObjectNode) service)
                                        .put(
                                                "unit",
                                                service.path("unit").asText().replace('*', 'x')));
        group.withArrayProperty("instances").add(instance);
        accepted(file, GroupFile.read(GroupTrees.plain(group), ValidationContext.unknown()));
        return profile;
    }

    static ObjectNode instanceKeys(ObjectNode profile) {
        return profile.deepCopy().remove(List.of("packages", "convert-memory-tables", "requires"));
    }

    private static boolean hasValidRequirements(ObjectNode profile) {
        JsonNode all = profile.path("requires");
        try {
            return all.isMissingNode()
                    || (all.isArray()
                            && all.valueStream()
                                    .allMatch(
                                            one ->
                                                    Stream.of("in", "setting", "value", "fix")
                                                                    .allMatch(one::hasNonNull)
                                                            && one.size() == 4
                                                            && value(one) != null));
        } catch (PatternSyntaxException e) {
            return false;
        }
    }

    private static Pattern value(JsonNode requirement) {
        return Pattern.compile(requirement.path("value").asText(), Pattern.CASE_INSENSITIVE);
    }

    /**
     * Returns the settings that this host lacks: those that a profile requires, and those of each
     * other profile whose first unit is among these.
     */
    List<Phrase> requirements(ObjectNode chosen, List<String> units) throws IOException {
        Set<JsonNode> all = new LinkedHashSet<>();
        chosen.path("requires").forEach(all::add);
        for (Path file : list().values()) {
            // A mistake in a profile counts only where that is used.
            JsonNode other =
                    SavedFile.text(file)
                            .value()
                            .flatMap(text -> YamlDocument.parse(text).value())
                            .map(document -> GroupTrees.json(document.tree()))
                            .orElse(GroupTrees.object());
            if (units.contains(other.at("/services/0/unit").asText())) {
                read(file).path("requires").forEach(all::add);
            }
        }
        List<Phrase> unmet = new ArrayList<>();
        for (JsonNode one : all) {
            List<String> values =
                    ConfigurationScan.of(List.of(one.path("in").asText()))
                            .values(one.path("setting").asText());
            if (values.isEmpty() || !values.stream().allMatch(value(one).asMatchPredicate())) {
                unmet.add(
                        Phrase.of(
                                "protect.needs-setting",
                                one.path("setting").asText(),
                                one.path("in").asText(),
                                one.path("fix").asText()));
            }
        }
        return unmet;
    }

    private static <T> T accepted(String file, Checked<T> read) throws IOException {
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
