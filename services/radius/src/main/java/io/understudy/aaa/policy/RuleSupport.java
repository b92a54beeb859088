package io.understudy.aaa.policy;

import io.understudy.aaa.packet.Dictionary;
import io.understudy.aaa.policy.PolicyTables.AttributeRow;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells an import or an editor what the server does with a row. */
public final class RuleSupport {

    /** The check attribute that gives a user or group its place in a {@code users} file. */
    public static final String ENTRY = "Users-File-Entry";

    /** The check attribute that rejects in place of what an import could not represent. */
    public static final String BLOCKED = "Import-Blocked";

    /** The check attribute with which a user logs in only as stored, or with a listed realm. */
    public static final String EXACT_NAME = "Exact-User-Name";

    /** The check attribute that compares the device group of a request. */
    public static final String DEVICE_GROUP = "Huntgroup-Name";

    /** The start of the names of the groups that hold {@code DEFAULT} entries. */
    public static final String DEFAULT_GROUP = "DEFAULT#";

    /** Attributes that no Access-Request carries, and no counter limits. */
    private static final Pattern REPLY_ONLY =
            Pattern.compile(
                    "(?i)idle-timeout|acct-interim-interval|reply-message|filter-id|class"
                            + "|termination-action|framed-(pool|route|routing|ip-netmask)"
                            + "|.*(rate-limit|bandwidth|(average|peak|data)-rate|address-list).*");

    private static final Pattern VOLUME =
            Pattern.compile(
                    "(?i).*(octets|gigawords|bytes|quota|volume|traffic|(total|recv|xmit)-limit).*");

    private final RuleCompiler compiler;

    /** Describes a site where {@code Huntgroup-Name} can have these values; the set may grow. */
    public RuleSupport(Set<String> deviceGroups) {
        compiler = new RuleCompiler(ZoneOffset.UTC, deviceGroups);
    }

    /** Returns why a row rejects logins or has no effect, in English. */
    public Optional<String> anyProblem(
            boolean group, boolean reply, String attribute, String op, String value) {
        List<AttributeRow> row = List.of(new AttributeRow(1, "", attribute, op, value));
        List<RuleCompiler.Problem> found = new ArrayList<>();
        compiler.compile(group, reply ? List.of() : row, reply ? row : List.of(), found::add);
        return found.stream().map(RuleCompiler.Problem::cause).findFirst();
    }

    /** Returns why a line of a device group cannot be applied, in English. */
    public static Optional<String> lineProblem(String line) {
        return RequestFilter.of(line).problem();
    }

    /** Returns a device group's {@code Huntgroup-Name}: its name without a suffix like "#2". */
    public static String huntgroupName(String deviceGroup) {
        return deviceGroup.replaceFirst("(?<=.)#\\d+$", "");
    }

    /** Returns the name that a {@code Huntgroup-Name} row compares, unless it is a pattern. */
    public static Optional<String> namedDeviceGroup(String op, String value) {
        return op.matches("[=!:+]?=|") && !RuleValues.isTemplate(value)
                ? Optional.of(RuleValues.unquote(value))
                : Optional.empty();
    }

    /** Returns why a check row rejects the logins that depend on it, in English. */
    public Optional<String> checkProblem(String attribute, String op, String value) {
        return problems(List.of(new AttributeRow(1, "", attribute, op, value)), List.of()).stream()
                .filter(problem -> problem.rejects() || KnownPassword.isPassword(attribute))
                .map(RuleCompiler.Problem::cause)
                .findFirst();
    }

    /** Returns why a reply row rejects the logins that depend on it, in English. */
    public Optional<String> replyProblem(String attribute, String op, String value) {
        return problems(List.of(), List.of(new AttributeRow(1, "", attribute, op, value))).stream()
                .filter(RuleCompiler.Problem::rejects)
                .map(RuleCompiler.Problem::cause)
                .findFirst();
    }

    private List<RuleCompiler.Problem> problems(
            List<AttributeRow> checks, List<AttributeRow> replies) {
        List<RuleCompiler.Problem> found = new ArrayList<>();
        compiler.compile(false, checks, replies, found::add);
        return found;
    }

    /** Returns whether an attribute instructs the server, and is never sent or compared. */
    public static boolean isControl(String attribute) {
        return RuleCompiler.isControl(attribute.toLowerCase(Locale.ROOT));
    }

    /** Returns whether a check row that assigns this attribute has no effect. */
    public static boolean isReplyOnly(String attribute) {
        return REPLY_ONLY.matcher(attribute).matches()
                && !isVolume(attribute)
                && Dictionary.named(attribute).isPresent();
    }

    /** Returns whether an attribute's name suggests a limit on the data volume. */
    static boolean isVolume(String attribute) {
        return VOLUME.matcher(attribute).matches();
    }

    /** Returns whether a condition compares an attribute as text. */
    public static boolean isText(String attribute) {
        try {
            Dictionary.Kind kind = RequestField.named(attribute).format().kind();
            return kind == Dictionary.Kind.TEXT || kind == Dictionary.Kind.TAGGED_TEXT;
        } catch (IllegalArgumentException notARequestField) {
            return false;
        }
    }

    /** Returns whether a date is in a spelling that FreeRADIUS does not read as written. */
    public static boolean isExtendedDate(String value) {
        return RuleDates.isExtension(value);
    }
}
