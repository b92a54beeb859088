package io.understudy.backup.cold;

import io.understudy.text.Failure;
import io.understudy.text.Phrase;
import io.understudy.text.PhrasedException;

/** A rule forbids a backup or restore. Nothing was changed. */
final class BackupRefusedException extends PhrasedException {
    private static final long serialVersionUID = 1L;

    BackupRefusedException(Phrase cause, Phrase next) {
        super(new Failure(cause, next), null);
    }
}
