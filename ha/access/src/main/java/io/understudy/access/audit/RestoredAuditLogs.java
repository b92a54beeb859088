package io.understudy.access.audit;

import io.understudy.access.audit.model.AuditRecord;
import io.understudy.access.audit.model.AuditSearch;
import io.understudy.os.files.DurableFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The audit logs of other nodes that a restore has brought here, a directory each. Never written.
 */
record RestoredAuditLogs(Path directory, Clock wall) {

    /** Returns the newest matches of each log. Deletes a log once all its records have expired. */
    List<AuditRecord> search(AuditSearch wanted) throws IOException {
        List<AuditRecord> found = new ArrayList<>();
        if (!Files.isDirectory(directory)) {
            return found;
        }
        Instant expired = wall.instant().minus(AuditFiles.RETENTION);
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(directory)) {
            for (Path log : logs) {
                if (Files.getLastModifiedTime(log).toInstant().isBefore(expired)) {
                    DurableFile.removeTree(log);
                } else {
                    found.addAll(new AuditFiles("", log, wall).search(wanted));
                }
            }
        }
        return found;
    }
}
