package io.understudy.batch.run;

import io.understudy.text.Phrase;

/** Another backup of the same database is running. The step is retried later. */
final class BackupLockedException extends Exception {

    private static final long serialVersionUID = 1L;

    BackupLockedException(String database) {
        super(Phrase.of("heard.copy-locked", database).toString());
    }

    RunFailure failure() {
        return new RunFailure(getMessage(), Phrase.of("heard.do-await-lock").toString());
    }
}
