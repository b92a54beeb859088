package io.understudy.web.aaa;

import io.understudy.web.audit.AuditNote;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;

/** Has the audit record of a changed list name the lines that were removed and added. */
final class RecordedLines {

    private RecordedLines() {}

    /** Notes the difference, or both lists if only the order has changed. */
    static void note(
            HttpServletRequest request, String name, List<String> before, List<String> after) {
        List<String> removed = without(before, after);
        List<String> added = without(after, before);
        boolean reordered = removed.isEmpty() && added.isEmpty() && !before.equals(after);
        AuditNote.name(request, name);
        AuditNote.change(
                request,
                String.join("; ", reordered ? before : removed),
                String.join("; ", reordered ? after : added));
    }

    private static List<String> without(List<String> lines, List<String> others) {
        List<String> rest = new ArrayList<>(lines);
        others.forEach(rest::remove);
        return rest;
    }
}
