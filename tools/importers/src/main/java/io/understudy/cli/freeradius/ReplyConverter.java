package io.understudy.cli.freeradius;

import io.understudy.aaa.policy.RuleSupport;
import io.understudy.cli.freeradius.Findings.Effect;
import io.understudy.cli.freeradius.SourceRule.Syntax;
import java.util.Optional;

/** Decides what becomes of a reply item, and reports it. */
final class ReplyConverter {

    enum Outcome {
        KEPT,
        LEFT_OUT,
        /** Its owner's logins must be rejected. */
        BLOCKS
    }

    private final Findings findings;
    private final RuleSupport support;

    ReplyConverter(Findings findings, RuleSupport support) {
        this.findings = findings;
        this.support = support;
    }

    Outcome convert(String owner, SourceRule item) {
        String source = item.source();
        String subject = owner + " (" + item.attribute() + ")";
        Optional<String> blocks = blockingReason(item);
        Optional<String> problem =
                blocks.or(() -> support.replyProblem(item.attribute(), item.op(), item.value()));
        if (problem.isPresent()) {
            findings.add(Effect.LOSS, source, subject, "rejects", problem.get());
            return blocks.isPresent() ? Outcome.BLOCKS : Outcome.KEPT;
        }
        if (item.op().matches("(==)?") && !item.is(SourceRule.FALL_THROUGH)) {
            findings.add(Effect.CHANGED, source, subject, "reply-compares");
            return Outcome.LEFT_OUT;
        }
        if (item.syntax() == Syntax.TABLE
                && !item.value().startsWith("\"")
                && CheckConverter.ESCAPE.matcher(item.value()).find()) {
            findings.add(Effect.CHANGED, source, subject, "rule", findings.reason("escape"));
        } else if (item.is("Session-Timeout") && item.text().equals("0")) {
            findings.addOnce(Effect.NOTE, source, subject, "no-timeout");
        } else if (item.is("Reply-Message")) {
            findings.addOnce(Effect.NOTE, source, subject, "reply-message");
        }
        return Outcome.KEPT;
    }

    /** The server ignores a misplaced instruction, but FreeRADIUS fails if it cannot read it. */
    private Optional<String> blockingReason(SourceRule item) {
        if (item.syntax() == Syntax.PROGRAM) {
            return Optional.of(findings.reason("program"));
        }
        if (item.is(SourceRule.FALL_THROUGH)) {
            return item.text().matches("(?i)yes|no|0|1")
                    ? Optional.empty()
                    : Optional.of(findings.reason("fall-through"));
        }
        return RuleSupport.isControl(item.attribute())
                ? support.checkProblem(item.attribute(), ":=", item.value())
                : Optional.empty();
    }
}
