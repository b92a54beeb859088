package io.understudy.aaa.policy;

import io.understudy.aaa.policy.Authentication.Demand;
import io.understudy.aaa.policy.PolicyTables.AttributeRow;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compiles rows into rule sets. A row that cannot be applied rejects the logins that it concerns,
 * because it may be a restriction. Users are compiled at each login, so parsed values are cached.
 * Thread-safe.
 */
final class RuleCompiler {
    private static final Set<String> CONTROLS =
            Set.of(
                    "auth-type",
                    "delegated-prefix-pool",
                    "exact-user-name",
                    "expiration",
                    "fall-through",
                    "framed-prefix-pool",
                    "import-blocked",
                    "login-time",
                    "pool-name",
                    "quota-throttle",
                    "required-group",
                    "simultaneous-use",
                    "totp-required",
                    "user-profile",
                    "users-file-entry");

    private static final Pattern DEFAULT_ENTRY =
            Pattern.compile(RuleSupport.DEFAULT_GROUP + "[\\d.]+");

    /** The operators that set a password or an instruction. The column's default is "==". */
    private static final Set<String> SETTING = Set.of(":=", "+=", "=", "==", "");

    private final ZoneId zone;
    private final Set<String> deviceGroups;
    private final BoundedCache<Item, Condition> conditions = new BoundedCache<>();
    private final BoundedCache<Item, ReplyItem> replies = new BoundedCache<>();
    private final BoundedCache<String, LoginTimes> loginTimes = new BoundedCache<>();
    private final BoundedCache<String, Instant> dates = new BoundedCache<>();

    /** A row that cannot be applied. */
    record Problem(String rule, String owner, String cause, boolean rejects) {
        String message() {
            return rule + (rejects ? " refuses " + owner : " cannot be used") + ": " + cause;
        }
    }

    /** A row without its owner. */
    private record Item(String attribute, String op, String value) {
        static Item of(AttributeRow row) {
            return new Item(
                    Objects.toString(row.attribute(), "").strip(),
                    Objects.toString(row.op(), "").strip(),
                    Objects.toString(row.value(), ""));
        }

        String key() {
            return attribute.toLowerCase(Locale.ROOT);
        }

        boolean overrides() {
            return op.equals(":=");
        }

        /** Returns whether FreeRADIUS takes the row without comparing it to the request. */
        boolean assigns() {
            return overrides() || op.equals("+=");
        }
    }

    /** Creates a compiler for a site where {@code Huntgroup-Name} can have these values. */
    RuleCompiler(ZoneId zone, Set<String> deviceGroups) {
        this.zone = zone;
        this.deviceGroups = deviceGroups;
    }

    /** Returns the attributes that instruct the server, in lower case. */
    static Stream<String> controls() {
        return Stream.concat(
                CONTROLS.stream(),
                QuotaType.all().stream().map(type -> type.attribute().toLowerCase(Locale.ROOT)));
    }

    /** Returns whether an attribute, in lower case, instructs the server and is never sent. */
    static boolean isControl(String attribute) {
        return CONTROLS.contains(attribute) || QuotaType.named(attribute).isPresent();
    }

    /** Returns the password of a check row if it takes long to verify. */
    static Optional<KnownPassword> slowPassword(AttributeRow row) {
        Item item = Item.of(row);
        return KnownPassword.read(item.attribute(), RuleValues.unquote(item.value()), "")
                .filter(KnownPassword::isSlow);
    }

    RuleSet compile(
            boolean group,
            List<AttributeRow> checkRows,
            List<AttributeRow> replyRows,
            Consumer<Problem> problems) {
        Builder set = new Builder(group, checkRows, problems);
        for (AttributeRow row : checkRows) {
            set.brokenCheck |= !set.add(group ? "radgroupcheck" : "radcheck", row, set::check);
        }
        for (AttributeRow row : replyRows) {
            set.add(group ? "radgroupreply" : "radreply", row, set::reply);
        }
        return set.build(replyRows);
    }

    private final class Builder {
        private final boolean group;
        private final List<AttributeRow> checkRows;
        private final Consumer<Problem> problems;
        private final List<Check> checks = new ArrayList<>();
        private final List<KnownPassword> passwords = new ArrayList<>(1);
        private final List<Consumer<Evaluation>> actions = new ArrayList<>();
        private final List<String> profiles = new ArrayList<>();
        private final List<Quota> quotas = new ArrayList<>(0);
        private final Set<String> assigned = new HashSet<>(4);
        private Optional<Boolean> fallThrough = Optional.empty();
        private OptionalInt position = OptionalInt.empty();
        private Optional<RuleSource> exactName = Optional.empty();
        private Optional<RuleSource> totp = Optional.empty();
        private String owner = "";
        private boolean brokenCheck;
        private boolean rejects;

        Builder(boolean group, List<AttributeRow> checkRows, Consumer<Problem> problems) {
            this.group = group;
            this.checkRows = checkRows;
            this.problems = problems;
        }

        RuleSet build(List<AttributeRow> replyRows) {
            RuleSet.Kind kind = kind();
            // FreeRADIUS fails on a group's unreadable row before it looks at the conditions.
            boolean unconditional = brokenCheck && group && position.isEmpty();
            return new RuleSet(
                    kind,
                    position,
                    unconditional ? List.of() : checks,
                    passwords,
                    profiles,
                    quotas,
                    actions,
                    fallThrough,
                    rejects,
                    exactName,
                    totp,
                    checkRows,
                    replyRows);
        }

        private RuleSet.Kind kind() {
            if (!group) {
                return RuleSet.Kind.USER;
            }
            if (isDefaultEntry()) {
                return position.isPresent()
                        ? RuleSet.Kind.DEFAULT_ENTRY
                        : RuleSet.Kind.UNORDERED_DEFAULT;
            }
            return position.isPresent() ? RuleSet.Kind.NAMED_ENTRY : RuleSet.Kind.GROUP;
        }

        private boolean isDefaultEntry() {
            return group && DEFAULT_ENTRY.matcher(owner).matches();
        }

        /** Returns whether the row can be applied. */
        boolean add(String table, AttributeRow row, BiConsumer<RuleSource, Item> compile) {
            RuleSource source = new RuleSource(table + " " + row.id(), row.name());
            owner = Objects.toString(row.name(), "");
            try {
                compile.accept(source, Item.of(row));
                return true;
            } catch (IllegalArgumentException | DateTimeException e) {
                problems.accept(new Problem(source.rule(), source.owner(), e.getMessage(), true));
                actions.add(login -> login.block(source, e.getMessage()));
                return false;
            }
        }

        private void warn(RuleSource source, String cause) {
            problems.accept(new Problem(source.rule(), source.owner(), cause, false));
        }

        void check(RuleSource source, Item item) {
            if (KnownPassword.isPassword(item.attribute())) {
                password(source, item);
            } else if (isControl(item.key())) {
                control(source, item, RuleValues.unquote(item.value()));
            } else if (item.assigns()) {
                assignment(source, item);
            } else {
                checks.add(condition(source, item));
            }
        }

        private Check condition(RuleSource source, Item item) {
            if (item.key().equals("huntgroup-name")) {
                requireDeviceGroup(item);
            }
            return new Check(
                    source.rule(),
                    conditions.get(
                            item, row -> Condition.of(row.attribute(), row.op(), row.value())));
        }

        /** Were a missing group just no match, a restriction for its devices would lapse. */
        private void requireDeviceGroup(Item item) {
            Optional<String> name = RuleSupport.namedDeviceGroup(item.op(), item.value());
            if (name.isPresent() ? !deviceGroups.contains(name.get()) : deviceGroups.isEmpty()) {
                throw new IllegalArgumentException(
                        "there is no device group"
                                + name.map(one -> " '" + one + "'").orElse("")
                                + "; create it first");
            }
        }

        /**
         * FreeRADIUS applies the set whatever the request has, and a counter or unlang may enforce
         * the value. Skipping a group would drop its limits, so a mismatch rejects.
         */
        private void assignment(RuleSource source, Item item) {
            if (RuleSupport.isVolume(item.attribute())) {
                throw new IllegalArgumentException(
                        item.attribute()
                                + " is a volume quota without a period; replace the row with Max-All-Octets, Max-Monthly-Octets or Max-Daily-Octets");
            }
            Check check = condition(source, item);
            if (RuleSupport.isReplyOnly(item.attribute())) {
                warn(
                        source,
                        item.attribute() + " has no effect in a check; move it to the reply table");
                return;
            }
            if (group) {
                warn(
                        source,
                        "'"
                                + item.op()
                                + "' does not select a group, and rejects requests with another value; write '==' to select");
            }
            actions.add(login -> login.require(check));
        }

        /** Returns whether a row replaces an earlier set's value. Within a set the first counts. */
        private boolean replaces(Item item) {
            if (!SETTING.contains(item.op())) {
                throw new IllegalArgumentException(
                        "'"
                                + item.op()
                                + "' cannot be used with "
                                + item.attribute()
                                + "; write ':='");
            }
            return assigned.add(item.key()) && item.overrides();
        }

        private void password(RuleSource source, Item item) {
            boolean replaces = replaces(item);
            Consumer<Evaluation> action;
            if (RuleValues.isTemplate(item.value()) && item.value().contains("%{")) {
                action = expandedPassword(source, item, replaces);
            } else {
                List<KnownPassword> spellings = spellings(source, item);
                passwords.addAll(spellings);
                action = login -> login.addPassword(item.key(), spellings, replaces);
                if (!item.assigns() && accepts()) {
                    action = action.andThen(login -> login.acceptOnlyWith(source, spellings));
                }
            }
            actions.add(action);
        }

        private boolean accepts() {
            return checkRows.stream()
                    .map(Item::of)
                    .anyMatch(
                            item ->
                                    item.key().equals("auth-type")
                                            && RuleValues.unquote(item.value())
                                                    .equalsIgnoreCase("Accept"));
        }

        /** FreeRADIUS removes quotes, but the console stores a password as it was typed. */
        private List<KnownPassword> spellings(RuleSource source, Item item) {
            String unquoted = RuleValues.unquote(item.value());
            String value = unquoted.isEmpty() ? item.value() : unquoted;
            KnownPassword password =
                    KnownPassword.read(item.attribute(), value, source.rule()).orElseThrow();
            password.problem().ifPresent(cause -> warn(source, cause));
            return !value.equals(item.value()) && item.key().equals("cleartext-password")
                    ? List.of(
                            password,
                            new KnownPassword(password.form(), item.value(), source.rule()))
                    : List.of(password);
        }

        private Consumer<Evaluation> expandedPassword(
                RuleSource source, Item item, boolean replaces) {
            // The cause must not quote the value, which may hold a secret.
            String unsupported =
                    "only Cleartext-Password can be expanded, with ':=' and attributes of the request";
            if (!item.key().equals("cleartext-password") || !item.assigns()) {
                throw new IllegalArgumentException(unsupported);
            }
            Function<RuleRequest, String> template;
            try {
                template = RuleValues.template(item.value());
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(unsupported, e);
            }
            return login -> {
                String value = template.apply(login.request());
                if (value.isEmpty()) {
                    login.block(source, "its password expands to nothing");
                }
                login.addPassword(
                        item.key(),
                        List.of(new KnownPassword(KnownPassword.Form.CLEAR, value, source.rule())),
                        replaces);
            };
        }

        private void control(RuleSource source, Item item, String value) {
            switch (item.key()) {
                case "auth-type" -> authType(source, item, value);
                case "import-blocked" ->
                        throw new IllegalArgumentException(
                                "the import could not represent "
                                        + value
                                        + "; replace this row with a rule");
                case "users-file-entry" -> {
                    if (!value.matches("\\d{1,9}")) {
                        throw new IllegalArgumentException("'" + value + "' is not a position");
                    }
                    position = OptionalInt.of(Integer.parseInt(value));
                }
                case "exact-user-name" -> {
                    if (group || !value.equalsIgnoreCase("Yes")) {
                        throw new IllegalArgumentException(
                                RuleSupport.EXACT_NAME + " applies to a user, with the value Yes");
                    }
                    exactName = Optional.of(source);
                }
                case "totp-required" -> {
                    TotpRequirement.validate(value);
                    totp = Optional.of(source);
                }
                case "fall-through" -> {
                    // It has an effect in a reply row only.
                }
                default -> {
                    if (item.key().equals("simultaneous-use") && item.op().equals("<=")) {
                        SessionLimit sessions = SessionLimit.read(value, source.rule());
                        actions.add(login -> login.capSessions(sessions));
                    } else {
                        actions.add(term(source, item.key(), value, replaces(item)));
                    }
                }
            }
        }

        private Consumer<Evaluation> term(
                RuleSource source, String key, String value, boolean replaces) {
            return switch (key) {
                case "expiration" -> {
                    Instant end = dates.get(value, text -> RuleDates.read(text, zone));
                    yield login -> login.expire(source, end);
                }
                case "login-time" -> {
                    LoginTimes times = loginTimes.get(value, LoginTimes::read);
                    yield login -> login.restrict(source, times);
                }
                case "simultaneous-use" -> {
                    SessionLimit sessions = SessionLimit.read(value, source.rule());
                    yield login -> login.limitSessions(sessions, replaces);
                }
                case "pool-name", "framed-prefix-pool", "delegated-prefix-pool" -> {
                    LoginTerms.Pool pool =
                            new LoginTerms.Pool(
                                    PoolType.named(key).orElseThrow(), value, source.rule());
                    yield login -> login.usePool(pool, replaces);
                }
                case "quota-throttle" -> {
                    Throttle throttle = Throttle.parse(value);
                    yield login -> login.throttle(throttle, replaces);
                }
                case "required-group" -> login -> login.requireGroup(value, source);
                case "user-profile" -> {
                    profiles.add(value);
                    yield login -> login.useProfile(value, replaces);
                }
                default -> {
                    Quota quota =
                            Quota.parse(QuotaType.named(key).orElseThrow(), value, source.rule());
                    quotas.add(quota);
                    boolean counter =
                            replaces
                                    && !VoucherNames.isName(owner)
                                    && (quota.type().isTime() || quota.reply().isPresent());
                    yield login -> login.limitUsage(counter ? quota.asCounter() : quota, replaces);
                }
            };
        }

        private void authType(RuleSource source, Item item, String value) {
            Optional<AuthMethod> method = AuthMethod.named(value);
            if (value.equalsIgnoreCase("Reject")) {
                rejects = true;
                // Only the Reject of a DEFAULT entry can be replaced: a blocked user stays blocked.
                if (isDefaultEntry() && item.overrides() && isOnlyAuthTypeOfEntry()) {
                    setAuthType(new Authentication.Type(source, Demand.REJECT, method), true);
                } else {
                    actions.add(login -> login.reject(source));
                }
            } else if (value.equalsIgnoreCase("Accept")) {
                if (!item.assigns() && !item.op().equals("=")) {
                    warn(
                            source,
                            "'"
                                    + item.op()
                                    + "' does not set Auth-Type, so a password is required; write ':='");
                } else if (!hasPasswordOfOtherSpelling(source.owner())) {
                    setAuthType(
                            new Authentication.Type(source, Demand.ACCEPT, method),
                            item.overrides());
                }
            } else if (method.isEmpty() && !value.equalsIgnoreCase("Local")) {
                throw new IllegalArgumentException(
                        "Auth-Type "
                                + value
                                + " is not supported; use PAP, CHAP, MS-CHAP or EAP, or delete the row");
            } else if (item.assigns() || item.op().equals("=")) {
                setAuthType(
                        new Authentication.Type(source, Demand.PASSWORD, method), item.assigns());
            }
        }

        private void setAuthType(Authentication.Type type, boolean overrides) {
            actions.add(login -> login.setAuthType(type, overrides));
        }

        private boolean isOnlyAuthTypeOfEntry() {
            List<String> keys = checkRows.stream().map(row -> Item.of(row).key()).toList();
            return keys.contains("users-file-entry")
                    && keys.indexOf("auth-type") == keys.lastIndexOf("auth-type");
        }

        /** The spellings of a MAC address are one user, but one must not open another's account. */
        private boolean hasPasswordOfOtherSpelling(String name) {
            return checkRows.stream()
                    .anyMatch(
                            row ->
                                    !Objects.equals(row.name(), name)
                                            && KnownPassword.isPassword(Item.of(row).attribute()));
        }

        void reply(RuleSource source, Item item) {
            String key = item.key();
            String value = RuleValues.unquote(item.value());
            if (key.equals("fall-through")) {
                fallThrough =
                        Optional.of(
                                fallThrough.orElse(
                                        value.equalsIgnoreCase("yes") || value.equals("1")));
            } else if (key.equals("shell-command")) {
                CommandRule command = CommandRule.read(value, source.rule());
                actions.add(login -> login.addCommand(command));
            } else if (isControl(key) || KnownPassword.isPassword(key)) {
                warn(
                        source,
                        item.attribute() + " has no effect in a reply; move it to the check table");
            } else {
                ReplyItem reply =
                        replies.get(
                                item, row -> ReplyItem.of(row.attribute(), row.op(), row.value()));
                actions.add(login -> login.addReply(source, reply));
            }
        }
    }
}
