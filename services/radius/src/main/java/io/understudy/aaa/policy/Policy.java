package io.understudy.aaa.policy;

import io.understudy.aaa.packet.Attribute;
import io.understudy.aaa.packet.Packet;
import io.understudy.aaa.policy.PolicyTables.AttributeRow;
import io.understudy.aaa.policy.PolicyTables.DeviceGroupRow;
import io.understudy.aaa.policy.PolicyTables.MemberRow;
import io.understudy.aaa.settings.RadiusKeys;
import java.net.InetAddress;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An immutable snapshot of who may log in from where. The device group applies first, then the
 * entries of an imported {@code users} file, the user's rules, those of its groups, and those of
 * its profile's groups.
 */
public final class Policy {
    private static final String FOREIGN_REALM =
            "the realm of this name is not in " + RadiusKeys.REALMS;

    private final Devices devices;
    private final DeviceGroups deviceGroups;
    private final RuleTrace trace;
    private final UserTable users;
    private final GroupRules groups;
    private final RuleCompiler compiler;
    private final PolicyOptions options;
    private final Set<String> usedRealms;
    private final List<String> problems;
    private final ZoneId zone;

    /** Creates a policy with the default options. */
    public Policy(PolicyTables tables, ZoneId zone) {
        this(tables, zone, PolicyOptions.DEFAULTS);
    }

    /**
     * Compiles devices and groups. A user's rows are compiled when they are needed.
     *
     * @param zone in which dates of rules are meant
     */
    public Policy(PolicyTables tables, ZoneId zone, PolicyOptions options) {
        this.zone = zone;
        this.options = options;
        compiler =
                new RuleCompiler(
                        zone,
                        tables.deviceGroups().stream()
                                .map(group -> RuleSupport.huntgroupName(group.name()))
                                .collect(Collectors.toSet()));
        usedRealms = Set.copyOf(tables.usedRealms());
        problems = new ArrayList<>();
        trace = RuleTrace.NONE;
        deviceGroups = new DeviceGroups(tables.deviceGroups(), problems);
        devices = new Devices(tables.nas(), problems);
        users = UserTable.of(tables);
        users.forEach(rows -> problems.addAll(problemsOf(rows)));
        groups = new GroupRules(tables, compiler, problem -> problems.add(problem.message()));
    }

    private Policy(Policy base, UserTable users, RuleTrace trace) {
        this.users = users;
        this.trace = trace;
        deviceGroups = base.deviceGroups;
        zone = base.zone;
        options = base.options;
        compiler = base.compiler;
        usedRealms = base.usedRealms;
        problems = base.problems;
        devices = base.devices;
        groups = base.groups;
    }

    /** Returns the same devices and groups with other users, in constant time. */
    public Policy withUsers(UserTable others) {
        return new Policy(this, others, trace);
    }

    /** Returns the same policy for one login, noting the rules that it reaches. */
    public Policy traced(RuleTrace login) {
        return new Policy(this, users, login);
    }

    /** Returns a user's rows that cannot be applied, each with the reason. */
    public List<String> problemsOf(UserRows rows) {
        List<String> found = new ArrayList<>();
        compiler.compile(
                false, rows.checks(), rows.replies(), problem -> found.add(problem.message()));
        return found;
    }

    /** Returns rows that cannot be applied, each with the reason. */
    public List<String> problems() {
        return problems;
    }

    /** Returns how many users have rows of their own. */
    public int users() {
        return users.size();
    }

    /** Returns the device that has an address. */
    public Optional<Device> device(InetAddress address) {
        return devices.find(address);
    }

    /** Returns the passwords that take long to check and may apply to a user. */
    public List<KnownPassword> slowPasswords(String name) {
        Optional<UserRows> rows = find(name);
        List<KnownPassword> passwords = new ArrayList<>(1);
        for (AttributeRow row : rows.map(UserRows::checks).orElse(List.of())) {
            RuleCompiler.slowPassword(row).ifPresent(passwords::add);
        }
        if (groups.haveSlowPasswords()) {
            possibleGroups(rows).stream()
                    .flatMap(set -> set.passwords().stream())
                    .filter(KnownPassword::isSlow)
                    .forEach(passwords::add);
        }
        return passwords;
    }

    /** Returns the row that demands a one-time code of a user, if there is one. */
    public Optional<TotpRequirement> totpRequirement(String name, Packet request, Instant now) {
        Optional<UserRows> rows = find(name);
        return rows.flatMap(TotpRequirement::of)
                .filter(
                        row ->
                                !traced(RuleTrace.NONE)
                                        .arrive(name, request, groupsOf(rows), now)
                                        .hasTotp(DeviceGroupRow.EXEMPT));
    }

    /** Rejects a user without a token where one is demanded, whether or not groups fall through. */
    private Optional<Ruling> refuseWithoutToken(Arrival arrival, Optional<UserRows> rows) {
        Optional<String> demand = Optional.empty();
        if (arrival.hasTotp(DeviceGroupRow.REQUIRED)) {
            demand = arrival.group().map(DeviceGroups.Group::rule);
        } else if (groups.demandTotp() && !arrival.hasTotp(DeviceGroupRow.EXEMPT)) {
            demand =
                    possibleGroups(rows, arrival.request().groups()).stream()
                            .filter(
                                    set ->
                                            set.totp().isPresent()
                                                    && set.checks().stream()
                                                            .allMatch(
                                                                    check ->
                                                                            check.condition()
                                                                                    .test()
                                                                                    .test(
                                                                                            arrival
                                                                                                    .request())))
                            .map(set -> set.totp().orElseThrow().rule())
                            .findFirst();
        }
        return demand.filter(rule -> rows.flatMap(TotpRequirement::of).isEmpty())
                .map(rule -> Ruling.refused(TotpRequirement.DEMANDED, rule));
    }

    /** Returns the groups of a user and of every profile that it may get. */
    private List<RuleSet> possibleGroups(Optional<UserRows> rows) {
        return possibleGroups(rows, groupsOf(rows));
    }

    private List<RuleSet> possibleGroups(Optional<UserRows> rows, List<String> names) {
        List<RuleSet> sets = new ArrayList<>(groups.named(names));
        sets.addAll(groups.defaults());
        List<String> profiles = new ArrayList<>(options.defaultProfile().stream().toList());
        rows.ifPresent(own -> profiles.addAll(compile(own).profiles()));
        sets.forEach(set -> profiles.addAll(set.profiles()));
        profiles.forEach(profile -> sets.addAll(groups.named(groupsOf(users.find(profile)))));
        return sets;
    }

    /** Returns whether a session that has ended may still count toward a quota of its user. */
    public boolean countsTowardQuota(String name, Instant ended, Instant now) {
        Optional<UserRows> rows = find(name);
        return isPastLimit(name)
                || Stream.concat(rows.map(this::compile).stream(), possibleGroups(rows).stream())
                        .flatMap(set -> set.quotas().stream())
                        .anyMatch(
                                quota ->
                                        !ended.isBefore(
                                                quota.type().period().start(now.atZone(zone))));
    }

    /** Returns whether any group sets a quota. */
    public boolean groupsHaveQuotas() {
        return groups.haveQuotas();
    }

    /**
     * Returns the rights of a running session. The user's own conditions count as met, since an
     * accounting packet may lack what the login had.
     */
    public SessionRights rightsOf(String name, Packet request, Instant now) {
        Optional<UserRows> rows = find(name);
        Optional<RuleSet> own = rows.map(this::compile);
        Arrival arrival =
                arrive(rows.map(UserRows::name).orElse(name), request, groupsOf(rows), now);
        Evaluation session = new Evaluation(arrival.request());
        groups.applyEntries(own.filter(RuleSet::isEntry), session);
        Optional<RuleSet> inTables = own.filter(set -> !set.isEntry());
        inTables.ifPresent(session::apply);
        if (inTables.flatMap(RuleSet::fallThrough).orElse(true)) {
            applyGroupsAndProfile(session);
        }
        if (rows.isEmpty() && !session.decidesAuthentication()) {
            return SessionRights.without(
                    isPastLimit(name)
                            ? SessionRights.Status.UNKNOWN
                            : SessionRights.Status.UNMATCHED);
        }
        return rights(arrival, rows, session);
    }

    /** As {@link #rightsOf}, for a user who has nothing here but groups. */
    public SessionRights rightsOfMember(List<String> groupsOfUser, Packet request, Instant now) {
        Arrival arrival = arrive(request.text(Attribute.USER_NAME), request, groupsOfUser, now);
        Evaluation session = new Evaluation(arrival.request());
        applyGroupsAndProfile(session);
        return rights(arrival, Optional.empty(), session);
    }

    private SessionRights rights(Arrival arrival, Optional<UserRows> rows, Evaluation session) {
        if (arrival.broken()) {
            return new SessionRights(
                    SessionRights.Status.UNKNOWN, session.terms(), List.of(), false);
        }
        List<Check> conditions =
                possibleGroups(rows, arrival.request().groups()).stream()
                        .flatMap(set -> set.checks().stream())
                        .toList();
        return session.rights(arrival.refusal().isEmpty(), conditions, rows.isPresent());
    }

    /** The rows of such a user are not known, so no profile may stand in for them. */
    private boolean isPastLimit(String name) {
        return users.overflows()
                && !users.contains(name)
                && (users.isPastLimit(name) || users.isPastLimit(withoutDomain(name)));
    }

    /** Returns what the rules say of a user who logs in by this request. */
    public Ruling ruleOn(String name, Packet request, Instant now) {
        if (isPastLimit(name)) {
            return Ruling.refused(
                    "the user is not loaded, as the server is at its limit: see "
                            + RadiusKeys.MAX_USERS,
                    "");
        }
        Optional<UserRows> rows = find(name);
        Arrival arrival =
                arrive(rows.map(UserRows::name).orElse(name), request, groupsOf(rows), now);
        if (arrival.refusal().isPresent()) {
            return arrival.refusal().get();
        }
        Ruling ruling = evaluate(name, rows, new Evaluation(arrival.request()));
        return ruling.refusal().isPresent()
                ? ruling
                : refuseWithoutToken(arrival, rows).orElse(ruling);
    }

    private Ruling evaluate(String name, Optional<UserRows> rows, Evaluation login) {
        if (rows.isEmpty()) {
            // ANN must not get past the rows of ann, which MariaDB would have found.
            if (!groups.defaults().isEmpty() && !isStranger(name)) {
                return unknown(name);
            }
            groups.applyEntries(Optional.empty(), login);
            applyGroupsAndProfile(login);
            return login.decidesAuthentication() ? login.result() : unknown(name);
        }
        RuleSet own = compile(rows.get());
        Optional<Ruling> otherName =
                own.exactName().flatMap(row -> refuseOtherName(name, rows.get().name(), row));
        if (otherName.isPresent()) {
            return otherName.get();
        }
        if (own.isEntry()) {
            return ruleOnEntry(own, login);
        }
        Optional<Check> failed = own.failedCheck(login.request());
        if (failed.isPresent()) {
            return failed.get().reject(login.request());
        }
        groups.applyEntries(Optional.empty(), login);
        login.apply(own);
        if (own.fallThrough().orElse(true)) {
            applyGroupsAndProfile(login);
        }
        return login.result();
    }

    /** FreeRADIUS removes only the realms that it knows, and compares MAC addresses as text. */
    private Optional<Ruling> refuseOtherName(String name, String stored, RuleSource row) {
        Predicate<String> same = options.ignoreCase() ? stored::equalsIgnoreCase : stored::equals;
        if (same.test(name)) {
            return Optional.empty();
        }
        if (!same.test(withoutDomain(name))) {
            return Optional.of(
                    Ruling.refused(
                            "no user of this name is known: it is spelled " + stored, row.rule()));
        }
        return options.realms().names().isEmpty()
                ? Optional.of(Ruling.refused(FOREIGN_REALM, row.rule()))
                : Optional.empty();
    }

    /** Other entries may stand in for the user's own, but never for one that blocks the user. */
    private Ruling ruleOnEntry(RuleSet own, Evaluation login) {
        Optional<Check> failed = own.failedCheck(login.request());
        boolean applied = groups.applyEntries(Optional.of(own), login);
        if (!applied && own.rejects() && failed.isEmpty()) {
            login.apply(own);
        }
        applyGroupsAndProfile(login);
        if (applied || login.decidesAuthentication()) {
            return login.result();
        }
        return failed.map(check -> check.reject(login.request()))
                .orElseGet(
                        () ->
                                Ruling.refused(
                                        "a rule of the users file lets nobody in: an earlier entry ends the search",
                                        ""));
    }

    /**
     * Returns what the rules say of a user who has nothing here but groups, one at least. One of
     * them has to apply: else a misspelt name or a failed check would let in without any rule.
     */
    public Ruling ruleOnMember(List<String> groupsOfUser, Packet request, Instant now) {
        Arrival arrival = arrive(request.text(Attribute.USER_NAME), request, groupsOfUser, now);
        if (arrival.refusal().isPresent()) {
            return arrival.refusal().get();
        }
        Evaluation login = new Evaluation(arrival.request());
        List<RuleSet> sets = groups.named(groupsOfUser);
        if (sets.isEmpty()) {
            return Ruling.refused(
                    "the group " + groupsOfUser.get(0) + " has no rules in the tables", "");
        }
        if (sets.stream().allMatch(set -> set.failedCheck(login.request()).isPresent())) {
            return sets.get(0).failedCheck(login.request()).orElseThrow().reject(login.request());
        }
        // DEFAULT entries can reject such a user, but their rights are not meant for visitors.
        Evaluation entries = new Evaluation(arrival.request());
        groups.applyEntries(Optional.empty(), entries);
        Ruling byEntries = entries.result();
        if (byEntries.refusal().isPresent()) {
            return byEntries;
        }
        applyGroupsAndProfile(login);
        return refuseWithoutToken(arrival, Optional.empty()).orElseGet(login::result);
    }

    /** Returns the rejection of a visitor without a group, if the device group has one. */
    public Optional<Ruling> refuseVisitor(Packet request, Instant now) {
        Arrival arrival = arrive(request.text(Attribute.USER_NAME), request, List.of(), now);
        return arrival.refusal().or(() -> refuseWithoutToken(arrival, Optional.empty()));
    }

    /** A request with its device group, and that group's rejection of the user. */
    private record Arrival(
            RuleRequest request, Optional<Ruling> refusal, Optional<DeviceGroups.Match> match) {
        Optional<DeviceGroups.Group> group() {
            return match.map(DeviceGroups.Match::group);
        }

        boolean broken() {
            return match.flatMap(one -> one.line().problem()).isPresent();
        }

        boolean hasTotp(String mode) {
            return group().filter(one -> mode.equals(one.row().totp())).isPresent();
        }
    }

    private Arrival arrive(String user, Packet packet, List<String> groupsOfUser, Instant now) {
        RuleRequest plain =
                new RuleRequest(
                        packet,
                        options.realms(),
                        groupsOfUser,
                        now.atZone(zone),
                        Optional.empty(),
                        trace);
        Optional<DeviceGroups.Match> match = deviceGroups.find(plain);
        Arrival arrival =
                match.isEmpty()
                        ? new Arrival(plain, Optional.empty(), Optional.empty())
                        : new Arrival(
                                plain.atDeviceGroup(match.get().group().value()),
                                match.get().refusal(user, plain),
                                match);
        trace.begin(arrival.request(), match, arrival.refusal().isEmpty());
        return arrival;
    }

    private void applyGroupsAndProfile(Evaluation login) {
        if (groups.apply(login.request().groups(), login)) {
            login.profile()
                    .or(options::defaultProfile)
                    .ifPresent(profile -> groups.apply(groupsOf(users.find(profile)), login));
        }
    }

    private Ruling unknown(String name) {
        return Ruling.refused(
                isForeign(name) ? FOREIGN_REALM : "no user of this name is known", "");
    }

    private RuleSet compile(UserRows rows) {
        return compiler.compile(false, rows.checks(), rows.replies(), reportedAtLoad -> {});
    }

    private static List<String> groupsOf(Optional<UserRows> rows) {
        List<MemberRow> members = rows.map(UserRows::groups).orElse(List.of());
        return members.isEmpty() ? List.of() : members.stream().map(MemberRow::groupname).toList();
    }

    /** A name that is stored with its realm takes precedence over the bare name. */
    private Optional<UserRows> find(String name) {
        Optional<UserRows> exact = lookUp(name);
        return exact.isPresent() || isForeign(name) ? exact : lookUp(withoutDomain(name));
    }

    private Optional<UserRows> lookUp(String name) {
        return options.ignoreCase() || (name.startsWith("V") && VoucherNames.isName(name))
                ? users.findIgnoringCase(name)
                : users.find(name);
    }

    /**
     * Returns why a certificate's name does not stand for the local user without its realm. A CA
     * may also issue certificates for another organisation, which has an ann of its own.
     */
    public Optional<String> foreignCertificate(String name) {
        return options.realms().names().isEmpty()
                        && !usedRealms.containsAll(Realms.of(name))
                        && lookUp(name).isEmpty()
                        && find(name).isPresent()
                ? Optional.of(FOREIGN_REALM)
                : Optional.empty();
    }

    /** Returns whether local realms are configured and the name has another one. */
    public boolean isForeign(String name) {
        return options.realms().isForeign(name);
    }

    /**
     * Returns whether a name may be a person's whom the tables do not have. Case does not count, as
     * it does not in a directory: a row that refuses ann holds for ANN.
     */
    public boolean isStranger(String name) {
        String person = person(name);
        return !person.isEmpty()
                && !users.containsIgnoringCase(person)
                && !users.containsIgnoringCase(name);
    }

    /** Returns the tables' spelling of a name in which case does not count, if they have it. */
    public Optional<String> storedName(String name) {
        return users.findIgnoringCase(name).map(UserRows::name);
    }

    /** Returns a name in lower case and without its domain. */
    public static String person(String name) {
        return withoutDomain(name).toLowerCase(Locale.ROOT);
    }

    /** Removes a domain prefix or a realm suffix from a name. */
    public static String withoutDomain(String name) {
        String bare = name.substring(name.indexOf('\\') + 1);
        int at = bare.lastIndexOf('@');
        return at > 0 ? bare.substring(0, at) : bare;
    }

    /** Returns the name under which the rules know a user whom a device names. */
    public String user(String name) {
        return UserTable.key(find(name).map(UserRows::name).orElse(name));
    }
}
