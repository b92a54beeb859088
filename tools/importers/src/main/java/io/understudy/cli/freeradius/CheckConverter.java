package io.understudy.cli.freeradius;

import io.understudy.aaa.packet.MacAddress;
import io.understudy.aaa.policy.RuleSupport;
import io.understudy.aaa.policy.RuleValues;
import io.understudy.cli.freeradius.Findings.Effect;
import io.understudy.cli.freeradius.SourceRule.Syntax;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Converts the check items of one user, group or entry to rows that admit no request that
 * FreeRADIUS rejects. Each item is kept, rewritten, left out, or replaced by a row that rejects.
 */
final class CheckConverter {

    /** The escapes that FreeRADIUS resolves in a table's value. */
    static final Pattern ESCAPE = Pattern.compile("\\\\([nrt\"\\\\]|[0-7]{3}|x\\p{XDigit}{2})");

    /** Syntax that POSIX and Java read differently; FreeRADIUS is built with POSIX or with PCRE. */
    private static final Pattern NOT_POSIX =
            Pattern.compile("\\\\[\\p{Alnum}<>`'&&[^wWsSb]]|\\(\\?|&&|[*+?}]\\+|\\[[.=].+[.=]]]");

    private static final Set<String> EQUALS = Set.of("==", "=", "");

    private final Findings findings;
    private final RuleSupport support;
    private final SiteConfiguration configuration;
    private final String owner;
    private final boolean group;
    private final List<SourceRule> items;
    private final Set<String> assigned = new HashSet<>();
    private final List<SourceRule> rows = new ArrayList<>();

    /**
     * @param group whether the items are a group's in SQL
     */
    CheckConverter(
            Findings findings,
            RuleSupport support,
            SiteConfiguration configuration,
            String owner,
            boolean group,
            List<SourceRule> items) {
        this.findings = findings;
        this.support = support;
        this.configuration = configuration;
        this.owner = owner;
        this.group = group;
        this.items = items;
    }

    List<SourceRule> convert() {
        items.forEach(this::convert);
        return rows;
    }

    private void convert(SourceRule written) {
        SourceRule item = configuration.asQuota(written);
        Optional<String> problem = support.checkProblem(item.attribute(), item.op(), item.value());
        if (item.syntax() == Syntax.PROGRAM) {
            block(item, "program");
        } else if (item.syntax() == Syntax.TABLE && ESCAPE.matcher(item.value()).find()) {
            block(item, "escape");
        } else if (configuration.enforces(written.attribute())) {
            block(written, "enforced");
        } else if (item.is(RuleSupport.DEVICE_GROUP) && configuration.computesHuntgroups()) {
            block(item, "enforced");
        } else if (problem.isPresent()) {
            unsupported(item, problem.get());
        } else if (item.is("Auth-Type")) {
            authType(item);
        } else if (item.isPassword()) {
            password(item);
        } else if (RuleSupport.isControl(item.attribute())) {
            control(item);
        } else if (item.assigns()) {
            assignment(item);
        } else {
            condition(item);
        }
    }

    /** The row rejects by itself, but for a hash, which another password would stand in for. */
    private void unsupported(SourceRule item, String problem) {
        report(Effect.LOSS, item, "rejects", problem);
        rows.add(item);
        if (item.isPassword()
                && !(item.is("LM-Password")
                        && item.assigns()
                        && has(other -> other.is("NT-Password")))) {
            rows.add(SourceRule.blocking(item.source(), item.attribute()));
        }
    }

    private void authType(SourceRule item) {
        boolean sets = item.op().equals(":=") || item.op().equals("=");
        if (item.isAuthType("Reject")) {
            if (!item.assigns()) {
                report(Effect.LOSS, item, "reject-operator");
            }
            rows.add(item);
        } else if (!sets && !item.assigns() && item.syntax() == Syntax.FILE) {
            report(Effect.SAME, item, "no-effect");
        } else if (!sets || item.isAuthType("Local") || !assigned.add("auth-type")) {
            block(item, "auth-type");
        } else {
            if (group && item.isAuthType("Accept")) {
                report(Effect.LOSS, item, "group-admits");
            }
            rows.add(item);
        }
    }

    private void password(SourceRule item) {
        boolean expands = RuleValues.isTemplate(item.value()) && item.value().contains("%{");
        // A stored password in quotes is valid with them too.
        String value = item.syntax() == Syntax.TABLE ? item.text() : item.value();
        if (value.isEmpty() || (!expands && value.matches("(?s)([\"'`]).*\\1"))) {
            block(item, "password");
        } else if (item.is("User-Password")) {
            userPassword(item.with(item.op(), value));
        } else if (!item.assigns() && !item.is("Crypt-Password")) {
            neverMatches(item);
        } else if (!item.assigns() && !item.op().equals("=")) {
            block(item, "operator");
        } else if (!isRepeated(item)) {
            if (group) {
                report(Effect.LOSS, item, "group-admits");
            }
            rows.add(item.with(item.op(), value));
        }
    }

    /** FreeRADIUS 3 compares it to the request, but never takes it as the user's password. */
    private void userPassword(SourceRule item) {
        if (item.assigns()) {
            report(Effect.CHANGED, item, "user-password");
        } else if (has(other -> other.isAuthType("Accept") && other.op().equals(":="))
                && items.stream().filter(SourceRule::isPassword).count() == 1) {
            report(Effect.LOSS, item, "password-condition");
            rows.add(item);
        } else {
            block(item, "user-password");
        }
    }

    private void control(SourceRule item) {
        boolean expiration = item.is("Expiration");
        if (expiration && RuleSupport.isExtendedDate(item.text())) {
            block(item, "date");
        } else if (!item.assigns() && !expiration) {
            neverMatches(item);
        } else if (item.is("User-Profile") && !item.op().equals(":=")) {
            block(item, "operator");
        } else if (!isRepeated(item)) {
            if (!item.assigns()) {
                report(Effect.LOSS, item, "expiration-condition");
            } else if (group
                    && (expiration || item.is("Login-Time") || item.is("Simultaneous-Use"))) {
                report(Effect.LOSS, item, "group-limit");
            } else if (item.is("Pool-Name")) {
                findings.addOnce(Effect.NOTE, item.source(), owner, "pool");
            }
            rows.add(item);
        }
    }

    /** In a table the first of two rows counts. In a file it depends on the earlier entries. */
    private boolean isRepeated(SourceRule item) {
        if (assigned.add(item.attribute().toLowerCase(Locale.ROOT).replace("sha1-", "sha-"))) {
            return false;
        }
        if (item.syntax() == Syntax.TABLE) {
            report(Effect.SAME, item, "second-row");
        } else {
            block(item, "second-item");
        }
        return true;
    }

    private void neverMatches(SourceRule item) {
        if (!EQUALS.contains(item.op())) {
            block(item, "operator");
            return;
        }
        report(Effect.CHANGED, item, "never-matches");
        rows.add(item);
        rows.add(SourceRule.of(item.source(), "Current-Time", "==", "Never"));
    }

    private void assignment(SourceRule item) {
        if (configuration.isKnown() || RuleSupport.isReplyOnly(item.attribute())) {
            report(Effect.SAME, item, "no-effect");
        } else {
            report(Effect.LOSS, item, "assignment");
            rows.add(item);
        }
    }

    private void condition(SourceRule item) {
        boolean equality = EQUALS.contains(item.op()) || item.op().equals("!=");
        boolean mac =
                MacAddress.read(item.text()).isPresent() && RuleSupport.isText(item.attribute());
        if (item.is("SQL-Group") || item.is("Current-Time")) {
            keepIf(equality, item, "operator");
        } else if (item.attribute().matches("(?i)Client-IP-Address|Packet-Src-.*")) {
            // FreeRADIUS applies any other operator twice, so that "!=" means "==".
            keepIf(item.op().equals("=="), item, "operator");
        } else if (item.is("Time-Of-Day")) {
            keepIf(item.text().contains(":"), item, "date");
        } else if (item.is("Realm") && equality && !configuration.mayBeLocalRealm(item.text())) {
            block(item, "realm-name");
        } else if (item.op().endsWith("~")) {
            keepIf(
                    RuleSupport.isText(item.attribute()) && !NOT_POSIX.matcher(item.text()).find(),
                    item,
                    "regex");
        } else if (mac && equality) {
            report(Effect.SAME, item, "mac-spelling");
            rows.add(
                    item.with(
                            item.op().equals("!=") ? "!~" : "=~",
                            "^" + item.text().replace(".", "[.]") + "$"));
        } else {
            keepIf(!mac || item.op().endsWith("*"), item, "operator");
        }
    }

    private void keepIf(boolean sameMeaning, SourceRule item, String otherwise) {
        if (sameMeaning) {
            rows.add(item);
        } else {
            block(item, otherwise);
        }
    }

    private boolean has(Predicate<SourceRule> test) {
        return items.stream().anyMatch(test);
    }

    private void block(SourceRule item, String code) {
        report(Effect.LOSS, item, "rejects", findings.reason(code));
        rows.add(SourceRule.blocking(item.source(), item.attribute()));
    }

    private void report(Effect effect, SourceRule item, String code, Object... arguments) {
        findings.add(effect, item.source(), owner + " (" + item.attribute() + ")", code, arguments);
    }
}
