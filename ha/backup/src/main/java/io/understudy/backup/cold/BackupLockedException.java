package io.understudy.backup.cold;

import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedException;

/** Another backup of the same database is running. The step is retried later. */
final class BackupLockedException extends PhrasedException {
    private static final long serialVersionUID = 1L;

    BackupLockedException(String database) {
        super(
                new Failure(
                        Phrase.of("heard.copy-locked", database), Phrase.of("heard.do-await-lock")),
                null);
    }
}
