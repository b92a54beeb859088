package io.understudy.cluster.backup;

import io.understudy.cluster.trouble.SystemError;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.cluster.witness.ProductVersion;
import io.understudy.text.Phrase;
import io.understudy.text.SingleLine;
import java.io.IOException;
import java.nio.file.Path;

/** A backup cannot be written, read or restored. Carries translatable cause and next step. */
public final class BackupException extends IOException {

    private static final long serialVersionUID = 1L;

    private final transient Phrase problem;
    private final transient Phrase next;

    public BackupException(Phrase problem, Phrase next) {
        super(problem.toString());
        this.problem = problem;
        this.next = next;
    }

    /** Returns the exception itself if it is one of these, else one that describes it. */
    public static BackupException of(Exception cause) {
        if (cause instanceof BackupException known) {
            return known;
        }
        Trouble trouble = Trouble.of(cause);
        BackupException described =
                SystemError.NO_SPACE.isIn(trouble.what())
                        ? new BackupException(
                                Phrase.of("heard.backup-disk-full"), Phrase.of("backup.free-space"))
                        : new BackupException(trouble.phrase(), Phrase.of("backup.fix-and-repeat"));
        described.initCause(cause);
        return described;
    }

    /** The file system of {@code directory} has less than the required free space. */
    public static BackupException noSpace(Path directory, long requiredBytes, long usableBytes) {
        return new BackupException(
                Phrase.of(
                        "heard.backup-no-space", directory, usableBytes >> 20, requiredBytes >> 20),
                Phrase.of("backup.free-space"));
    }

    static BackupException damaged() {
        return new BackupException(
                Phrase.of("heard.backup-damaged"), Phrase.of("backup.use-another"));
    }

    static BackupException truncated() {
        return new BackupException(
                Phrase.of("heard.backup-truncated"), Phrase.of("backup.use-another"));
    }

    static BackupException unsafePath(String path) {
        return new BackupException(
                Phrase.of("backup.unsafe-path", SingleLine.of(path)),
                Phrase.of("backup.use-another"));
    }

    static BackupException newer(Phrase what) {
        return new BackupException(
                Phrase.of("backup.newer", what, ProductVersion.current()),
                Phrase.of("backup.upgrade"));
    }

    public Phrase problem() {
        return problem;
    }

    public Phrase next() {
        return next;
    }
}
