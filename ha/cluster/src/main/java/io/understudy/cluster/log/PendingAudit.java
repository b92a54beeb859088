package io.understudy.cluster.log;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * Audit records of commands that ran without the node, kept in the data directory until the node
 * adds them to its audit log.
 *
 * @param who the operating system's user
 * @param command what was run, and on what
 * @param outcome as in an audit record
 */
public record PendingAudit(Instant time, String who, String command, String outcome) {

    private static final String PREFIX = "audit-pending-";
    private static final String SUFFIX = ".json";

    /** Adds a record to the audit log. */
    @FunctionalInterface
    public interface Sink {
        void add(PendingAudit record) throws IOException;
    }

    /** Stores this record durably. Root may do so for a node that runs as another user. */
    public void store(Path data) throws IOException {
        Path draft = data.resolve(PREFIX + time.toEpochMilli() + "-" + UUID.randomUUID());
        DurableFile.replace(draft, PeerJson.write(this));
        Files.getFileAttributeView(draft, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                .setOwner(Files.getOwner(data));
        Files.move(draft, draft.resolveSibling(draft.getFileName() + SUFFIX));
        DurableFile.syncDirectory(data);
    }

    /** Passes on the stored records, oldest first, and deletes each one that was taken. */
    public static synchronized void drain(Path data, Sink sink) throws IOException {
        List<Path> files;
        files = DurableFile.list(data).stream().filter(PendingAudit::isRecord).toList();
        for (Path file : files) {
            try {
                sink.add(PeerJson.read(file, PendingAudit.class));
                Files.delete(file);
            } catch (JsonProcessingException e) {
                Path aside = Files.move(file, file.resolveSibling(file.getFileName() + ".damaged"));
                System.getLogger(PendingAudit.class.getName())
                        .log(
                                System.Logger.Level.WARNING,
                                "a damaged audit record was set aside as {0}",
                                aside);
            }
        }
    }

    private static boolean isRecord(Path file) {
        String name = file.getFileName().toString();
        return name.startsWith(PREFIX) && name.endsWith(SUFFIX);
    }
}
