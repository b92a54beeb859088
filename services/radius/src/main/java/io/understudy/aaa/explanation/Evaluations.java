package io.understudy.aaa.explanation;

import io.understudy.aaa.eap.EapRequest;
import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.AttributeMask;
import io.understudy.aaa.view.RuleEvaluation;
import io.understudy.aaa.view.RuleStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds a {@link RuleEvaluation} of a bounded size that holds no secret. */
final class Evaluations {

    private static final int MAX_ATTRIBUTES = 40;
    private static final int MAX_ROWS = 60;
    private static final int PROXY_STATE = 33;

    private Evaluations() {}

    /** Keeps the step with the deciding rule and that row, whatever else is left out. */
    static RuleEvaluation of(Optional<Packet> request, List<RuleStep> steps, String rule) {
        // Skipped groups go first: an imported users file may have hundreds.
        int room = MAX_ROWS;
        int skippedRoom =
                room
                        - steps.stream()
                                .filter(RuleStep::matched)
                                .mapToInt(s -> s.rows().size())
                                .sum();
        List<RuleStep> kept = new ArrayList<>();
        for (RuleStep step : steps) {
            List<RuleStep.RuleRow> rows = new ArrayList<>();
            for (RuleStep.RuleRow row : step.rows()) {
                if ((step.matched() ? room-- : skippedRoom--) > 0 || row.rule().equals(rule)) {
                    rows.add(row);
                }
            }
            if (!rows.isEmpty() || step.rows().isEmpty()) {
                kept.add(new RuleStep(step.kind(), step.name(), step.matched(), rows));
            }
        }
        return new RuleEvaluation(
                request.map(Evaluations::attributes).orElse(List.of()), kept, !kept.equals(steps));
    }

    private static List<String> attributes(Packet request) {
        return request.attributes().stream()
                .filter(Evaluations::describesLogin)
                .map(Dictionary::shown)
                .filter(Evaluations::isPublic)
                .limit(MAX_ATTRIBUTES)
                .toList();
    }

    private static boolean describesLogin(Attribute one) {
        return !EapRequest.isCredential(one)
                && !(one.vendor() == 0
                        && (one.type() == Attribute.MESSAGE_AUTHENTICATOR
                                || one.type() == PROXY_STATE))
                && one.vendor() != Attribute.MICROSOFT;
    }

    private static boolean isPublic(String shown) {
        String[] sides = shown.split(" = ", 2);
        return sides.length == 2 && AttributeMask.value(sides[0], sides[1]).equals(sides[1]);
    }
}
