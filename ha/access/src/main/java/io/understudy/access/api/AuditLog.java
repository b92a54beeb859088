package io.understudy.access.api;

import io.understudy.access.audit.model.AuditRecord;
import io.understudy.access.audit.model.AuditSearch;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.util.List;

/** The audit log. Each node stores the requests that it handled; a search covers all nodes. */
public interface AuditLog {

    /** A completed or refused change. The fields are those of {@link AuditRecord}. */
    record Deed(
            String who,
            String how,
            String from,
            String permission,
            String object,
            String before,
            String after,
            String outcome,
            String comment,
            Phrase action,
            String operation) {

        /** Creates one whose action follows from its object. */
        public Deed(
                String who,
                String how,
                String from,
                String permission,
                String object,
                String before,
                String after,
                String outcome,
                String comment) {
            this(who, how, from, permission, object, before, after, outcome, comment, null, null);
        }
    }

    /**
     * One page of search results.
     *
     * @param records newest first
     * @param next the cursor of the next page; empty on the last page
     * @param silent nodes that did not answer, whose records are missing
     */
    record Page(List<AuditRecord> records, String next, List<String> silent) {}

    /**
     * Checks that records can be written. Call it before a change that requires a record.
     *
     * @throws RefusedException with {@link ErrorCode#NO_AUDIT}
     */
    void requireWritable() throws RefusedException;

    /** Writes a record to this node's disk before it returns. A failure raises an alarm. */
    void done(Deed deed);

    /** Buffers a refusal. Equal refusals within a minute become one record. Never blocks. */
    void refused(Deed deed);

    /** Searches the records of all nodes, with a timeout of 5 s. */
    Page search(AuditSearch wanted);
}
