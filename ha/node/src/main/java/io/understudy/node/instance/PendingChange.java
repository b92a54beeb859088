package io.understudy.node.instance;

import io.understudy.cluster.peer.PeerJson;
import io.understudy.node.face.ProtectionProgress.ProtectionStage;
import io.understudy.os.files.DurableFile;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A start or end of protection that is under way. It is on the disk of the node that runs the
 * application, which resumes it after a restart.
 *
 * @param before the instance as it was, in JSON; null if undoing means removing it
 * @param services those that were added
 * @param critical those of them that become critical once they run
 * @param units what systemd starts after a release
 * @param problem why it is undone; null if the user has asked for that
 */
public record PendingChange(
        String instance,
        ProtectionStage stage,
        String before,
        List<String> services,
        List<String> critical,
        List<String> units,
        String by,
        Phrase problem) {

    private static final String DIRECTORY = "protection";

    private static Path file(Path data, String instance) {
        return data.resolve(DIRECTORY).resolve(instance + ".json");
    }

    /** Returns whether this host is to run the application of an instance that is being removed. */
    public static boolean keepsHere(Path data, String instance) throws IOException {
        return all(data).stream()
                .anyMatch(
                        one ->
                                one.instance.equals(instance)
                                        && one.stage == ProtectionStage.RELEASING);
    }

    public static List<PendingChange> all(Path data) throws IOException {
        List<PendingChange> all = new ArrayList<>();
        if (Files.isDirectory(data.resolve(DIRECTORY))) {
            for (Path file : DurableFile.list(data.resolve(DIRECTORY))) {
                if (file.toString().endsWith(".json")) {
                    all.add(PeerJson.read(file, PendingChange.class));
                }
            }
        }
        return all;
    }

    public PendingChange undone(Phrase why) {
        return new PendingChange(
                instance, ProtectionStage.RELEASING, before, services, critical, units, by, why);
    }

    public void save(Path data) throws IOException {
        DurableFile.makeDirectories(data.resolve(DIRECTORY));
        DurableFile.replace(file(data, instance), PeerJson.write(this));
    }

    public void delete(Path data) throws IOException {
        Files.deleteIfExists(file(data, instance));
        DurableFile.syncDirectory(data.resolve(DIRECTORY));
    }
}
