package io.understudy.cli.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import org.h2.api.ErrorCode;

/**
 * The H2 database in which the batch runtime records completed steps. The application does not
 * deploy without it; with an empty one, an interrupted job starts again from its first step.
 */
final class JobRepository {

    /**
     * Payara's default is a temporary directory, written some time after a commit. H2's compaction
     * at shutdown can corrupt the file.
     */
    static final String URL =
            "jdbc:h2:file:${understudy.data.directory}/jobs/jobs;WRITE_DELAY=0;MAX_COMPACT_TIME=0";

    private static final Set<Integer> DAMAGED =
            Set.of(
                    ErrorCode.FILE_CORRUPTED_1,
                    ErrorCode.FILE_VERSION_ERROR_1,
                    ErrorCode.IO_EXCEPTION_1,
                    ErrorCode.GENERAL_ERROR_1);

    private JobRepository() {}

    /** Renames a file that H2 cannot open, and returns its new name. Only the latest is kept. */
    static Optional<Path> setAsideIfDamaged(Path dataDirectory) throws IOException {
        Path stem = dataDirectory.toAbsolutePath().resolve("jobs/jobs");
        Path file = Path.of(stem + ".mv.db");
        if (!Files.exists(file) || !isDamaged(stem)) {
            return Optional.empty();
        }
        return Optional.of(
                Files.move(file, Path.of(file + ".damaged"), StandardCopyOption.REPLACE_EXISTING));
    }

    private static boolean isDamaged(Path stem) {
        try {
            DriverManager.getConnection(
                            "jdbc:h2:file:" + stem + ";ACCESS_MODE_DATA=r;TRACE_LEVEL_FILE=0")
                    .close();
            return false;
        } catch (SQLException e) {
            return DAMAGED.contains(e.getErrorCode());
        }
    }
}
