package io.understudy.backup.archive;

import io.understudy.cluster.trouble.SystemError;
import io.understudy.cluster.trouble.Trouble;
import io.understudy.cluster.witness.ProductVersion;
import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedIOException;
import io.understudy.text.SingleLine;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.Set;

/** A backup cannot be written, read or restored. Carries translatable cause and next step. */
public final class BackupException extends PhrasedIOException {

    private static final long serialVersionUID = 1L;

    public BackupException(Phrase problem, Phrase next) {
        this(problem, next, null);
    }

    private BackupException(Phrase problem, Phrase next, Throwable cause) {
        super(new Failure(problem, next), cause);
    }

    /** Returns the exception itself if it is one of these, else one that describes it. */
    public static BackupException of(Exception cause) {
        if (cause instanceof BackupException known) {
            return known;
        }
        if (cause instanceof PhrasedIOException coded
                && !coded.next().equals(Failure.of(coded.phrase()).next())) {
            return new BackupException(coded.phrase(), coded.next(), cause);
        }
        return SystemError.NO_SPACE.isIn(Trouble.of(cause).what())
                ? new BackupException(
                        Phrase.of("heard.backup-disk-full"), Phrase.of("backup.free-space"), cause)
                : new BackupException(
                        Trouble.describe(cause), Phrase.of("backup.fix-and-repeat"), cause);
    }

    /** The file system of {@code directory} has less than the required free space. */
    public static BackupException noSpace(Path directory, long requiredBytes, long usableBytes) {
        return new BackupException(
                Phrase.of(
                        "heard.backup-no-space", directory, usableBytes >> 20, requiredBytes >> 20),
                Phrase.of("backup.free-space"));
    }

    /** Returns whether the passphrase does not fit. */
    public boolean isWrongPassphrase() {
        return phrase().key().equals("backup.wrong-passphrase");
    }

    /** Returns whether a file is not as it was written. */
    public boolean isDamage() {
        return Set.of(
                        "heard.backup-damaged",
                        "heard.backup-truncated",
                        "backup.not-an-archive",
                        "backup.pack-unusable")
                .contains(phrase().key());
    }

    /** An incremental archive needs a file that is missing or damaged. */
    public static BackupException packUnusable(String name) {
        return new BackupException(
                Phrase.of("backup.pack-unusable", name), Phrase.of("backup.put-pack-back"));
    }

    public static BackupException damaged() {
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

    /** Keeps the thread's flag, and returns what to throw. */
    public static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException(Phrase.of("heard.backup-interrupted").toString());
    }
}
