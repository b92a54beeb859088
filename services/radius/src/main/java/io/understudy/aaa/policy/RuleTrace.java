package io.understudy.aaa.policy;

import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.PolicyTables.AttributeRow;
import io.understudy.aaa.view.RuleStep;
import io.understudy.aaa.view.RuleStep.RuleRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Notes which rules one login reaches, in order. It keeps only references, and formats nothing
 * until {@link #steps} is called. For one thread at a time.
 */
public final class RuleTrace {

    /** Notes nothing, so threads may share it. */
    static final RuleTrace NONE = new RuleTrace(false);

    private static final int MAX_TEXT_LENGTH = 200;

    private final boolean enabled;
    private final List<Visit> visits = new ArrayList<>(2);
    private RuleRequest request;
    private Optional<DeviceGroups.Match> device = Optional.empty();
    private boolean admitted;

    /** A rule set was applied, or skipped because of a check. */
    private record Visit(RuleSet rules, Optional<Check> failed) {}

    public RuleTrace() {
        this(true);
    }

    private RuleTrace(boolean enabled) {
        this.enabled = enabled;
    }

    /** Starts over: only the last evaluation of a login counts. */
    void begin(RuleRequest next, Optional<DeviceGroups.Match> match, boolean admits) {
        if (enabled) {
            visits.clear();
            request = next;
            device = match;
            admitted = admits;
        }
    }

    void applied(RuleSet rules) {
        if (enabled) {
            visits.add(new Visit(rules, Optional.empty()));
        }
    }

    void skipped(RuleSet rules, Check failed) {
        if (enabled) {
            visits.add(new Visit(rules, Optional.of(failed)));
        }
    }

    /** Returns the request that was evaluated, if one was. */
    public Optional<Packet> packet() {
        return Optional.ofNullable(request).map(RuleRequest::packet);
    }

    /** Returns the steps, with secret values masked. A skipped set has only its failed check. */
    public List<RuleStep> steps() {
        List<RuleStep> steps = new ArrayList<>();
        device.ifPresent(match -> steps.add(step(match)));
        visits.stream().map(this::step).distinct().forEach(steps::add);
        return steps;
    }

    private RuleStep step(DeviceGroups.Match match) {
        return new RuleStep(
                RuleStep.DEVICE_GROUP,
                match.group().row().name(),
                admitted,
                List.of(new RuleRow(match.group().rule(), false, cut(match.line().text()), null)));
    }

    private RuleStep step(Visit visit) {
        RuleSet rules = visit.rules();
        boolean own = rules.kind() == RuleSet.Kind.USER;
        String table = own ? "rad" : "radgroup";
        List<RuleRow> rows = new ArrayList<>();
        if (visit.failed().isPresent()) {
            Check check = visit.failed().get();
            Condition condition = check.condition();
            rows.add(
                    new RuleRow(
                            check.rule(),
                            false,
                            cut(condition.text()),
                            cut(condition.actual().apply(request))));
        } else {
            rules.checkRows().forEach(row -> rows.add(row(table + "check", false, row)));
            rules.replyRows().forEach(row -> rows.add(row(table + "reply", true, row)));
        }
        List<AttributeRow> any =
                rules.checkRows().isEmpty() ? rules.replyRows() : rules.checkRows();
        return new RuleStep(
                own ? RuleStep.USER : RuleStep.GROUP,
                any.isEmpty() ? "" : any.get(0).name(),
                visit.failed().isEmpty(),
                rows);
    }

    private static RuleRow row(String table, boolean reply, AttributeRow row) {
        String attribute = Objects.toString(row.attribute(), "").strip();
        String value = AttributeMask.value(attribute, Objects.toString(row.value(), ""));
        String text = attribute + " " + Objects.toString(row.op(), "").strip() + " " + value;
        return new RuleRow(table + " " + row.id(), reply, cut(text), null);
    }

    private static String cut(String text) {
        return text.codePointCount(0, text.length()) <= MAX_TEXT_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_TEXT_LENGTH)) + "\u2026";
    }
}
