package io.understudy.node.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.understudy.json.Json;
import java.util.Optional;

/** Reports as text and back; members of another patch level may know other fields. */
public final class ReportText {

    private static final System.Logger LOG = System.getLogger(ReportText.class.getName());

    private ReportText() {}

    public static String write(NodeReport report) {
        try {
            return Json.LENIENT.writeValueAsString(report);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a report cannot be written", e);
        }
    }

    static Optional<NodeReport> read(String text) {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Json.LENIENT.readValue(text, NodeReport.class));
        } catch (JsonProcessingException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "a peer''s report cannot be read: {0}; do all members run the same version?",
                    e.getOriginalMessage());
            return Optional.empty();
        }
    }
}
