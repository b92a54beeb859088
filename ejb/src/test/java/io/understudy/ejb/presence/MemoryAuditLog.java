package io.understudy.ejb.presence;

import io.understudy.access.api.AuditLog;
import io.understudy.access.audit.model.AuditSearch;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.util.ArrayList;
import java.util.List;

/** An audit log that, like the real one, drops records while it is not writable. */
final class MemoryAuditLog implements AuditLog {

    final List<Deed> records = new ArrayList<>();
    boolean writable = true;

    @Override
    public void requireWritable() throws RefusedException {
        if (!writable) {
            throw new RefusedException(
                    ErrorCode.NO_AUDIT, Phrase.of("no-record-can-be", "disk full"));
        }
    }

    @Override
    public void done(Deed deed) {
        if (writable) {
            records.add(deed);
        }
    }

    @Override
    public void refused(Deed deed) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Page search(AuditSearch wanted) {
        throw new UnsupportedOperationException();
    }
}
