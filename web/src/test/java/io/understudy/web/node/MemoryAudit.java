package io.understudy.web.node;

import io.understudy.access.api.AuditLog;
import io.understudy.access.audit.model.AuditRecord;
import io.understudy.access.audit.model.AuditSearch;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records in memory, refusals one by one. */
public final class MemoryAudit implements AuditLog {

    /** The records, in order. */
    public final List<AuditRecord> records = new CopyOnWriteArrayList<>();

    /** Whether the disk takes nothing. */
    public volatile boolean broken;

    @Override
    public void requireWritable() throws RefusedException {
        if (broken) {
            throw new RefusedException(ErrorCode.NO_AUDIT, Phrase.plain("The disk is full."));
        }
    }

    @Override
    public synchronized void done(Deed deed) {
        if (!broken) {
            records.add(
                    new AuditRecord(
                            records.size() + 1L,
                            "2026-01-02T12:00:00Z",
                            "alpha",
                            deed.who(),
                            deed.how(),
                            deed.from(),
                            deed.permission(),
                            deed.object(),
                            deed.before(),
                            deed.after(),
                            deed.outcome(),
                            deed.comment(),
                            1,
                            "",
                            deed.action(),
                            deed.operation()));
        }
    }

    @Override
    public void refused(Deed deed) {
        done(deed);
    }

    @Override
    public Page search(AuditSearch wanted) {
        List<AuditRecord> found =
                records.stream()
                        .filter(wanted::fits)
                        .sorted(AuditRecord.NEWEST_FIRST)
                        .limit(wanted.limit())
                        .toList();
        boolean more = found.size() == wanted.limit();
        String next = more ? found.get(found.size() - 1).place() : "";
        return new Page(found, next, List.of("beta"));
    }
}
