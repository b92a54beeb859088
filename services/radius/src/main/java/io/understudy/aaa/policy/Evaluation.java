package io.understudy.aaa.policy;

import io.understudy.aaa.packet.Attribute;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects what the rule sets that apply to one login say, in their order. */
final class Evaluation {
    /** The cause that {@code Auth-Type := Reject} gives. */
    static final String REJECTS = "it refuses everybody";

    private final RuleRequest request;
    private final Authentication authentication = new Authentication();
    private final List<CommandRule> commands = new ArrayList<>();
    private final ReplyBuilder reply = new ReplyBuilder();
    private final Map<QuotaType, Quota> quotas = new LinkedHashMap<>();
    private final Map<PoolType, LoginTerms.Pool> pools = new EnumMap<>(PoolType.class);
    private Optional<Ruling.Refusal> blocked = Optional.empty();
    private Optional<Ruling.Refusal> outOfTime = Optional.empty();
    private Optional<Check> unmet = Optional.empty();
    private Optional<SessionLimit> limit = Optional.empty();
    private Optional<SessionLimit> upperLimit = Optional.empty();
    private final Map<String, RuleSource> requiredGroups = new LinkedHashMap<>();
    private final List<String> appliedGroups = new ArrayList<>();
    private boolean ownLimit;
    private boolean rejected;
    private boolean ownDenial;
    private RuleSet current;
    private Optional<Throttle> throttle = Optional.empty();
    private Optional<String> profile = Optional.empty();
    private Optional<Instant> sessionEnd = Optional.empty();

    Evaluation(RuleRequest request) {
        this.request = request;
    }

    RuleRequest request() {
        return request;
    }

    void apply(RuleSet rules) {
        request.trace().applied(rules);
        reply.nextSet();
        current = rules;
        boolean deniedBefore = isDenied();
        rules.actions().forEach(action -> action.accept(this));
        ownDenial |= !deniedBefore && isDenied() && rules.kind() == RuleSet.Kind.USER;
    }

    void block(RuleSource source, String cause) {
        blocked =
                blocked.or(
                        () ->
                                refusal(
                                        "a rule of " + source.owner() + " lets nobody in: " + cause,
                                        source));
    }

    void reject(RuleSource source) {
        rejected = true;
        block(source, REJECTS);
    }

    private boolean isDenied() {
        return rejected || outOfTime.isPresent();
    }

    /**
     * Returns the result for a running session.
     *
     * @param conditions of all groups that may apply; at the login they may have selected others
     * @param hasRows whether the tables have the user
     */
    SessionRights rights(boolean deviceAdmits, List<Check> conditions, boolean hasRows) {
        SessionRights.Status status =
                blocked.isPresent() ? SessionRights.Status.UNKNOWN : SessionRights.Status.ADMITTED;
        if (ownDenial || (isDenied() && hasRows && conditions.isEmpty())) {
            status = SessionRights.Status.DENIED;
        } else if (isDenied()
                || !deviceAdmits
                || missingGroup().isPresent()
                || authentication.rejection().isPresent()) {
            status = SessionRights.Status.UNMATCHED;
        }
        return new SessionRights(
                status,
                terms(),
                reply.build(),
                conditions.stream()
                        .noneMatch(check -> check.condition().actual().apply(request).isEmpty()));
    }

    void expire(RuleSource source, Instant end) {
        if (!request.time().toInstant().isBefore(end)) {
            outOfTime =
                    outOfTime.or(() -> refusal(source.owner() + " has ended on " + end, source));
        }
        endBy(end);
    }

    void restrict(RuleSource source, LoginTimes times) {
        if (!times.hold(request.time())) {
            outOfTime =
                    outOfTime.or(
                            () ->
                                    refusal(
                                            source.owner()
                                                    + " may log in at "
                                                    + times.words()
                                                    + " only",
                                            source));
        }
        times.end(request.time()).ifPresent(this::endBy);
    }

    private void endBy(Instant end) {
        sessionEnd = Optional.of(sessionEnd.filter(end::isAfter).orElse(end));
    }

    private static Optional<Ruling.Refusal> refusal(String why, RuleSource source) {
        return Optional.of(new Ruling.Refusal(why, source.rule()));
    }

    void setAuthType(Authentication.Type type, boolean override) {
        authentication.setType(current, type, override, request);
    }

    void addPassword(String attribute, List<KnownPassword> spellings, boolean override) {
        authentication.addPassword(current, attribute, spellings, override);
    }

    void acceptOnlyWith(RuleSource source, List<KnownPassword> password) {
        if (!authentication.acceptOnlyWith(password)) {
            block(source, "two rows compare the password; assign one with ':='");
        }
    }

    /** Rejects the login unless a group applies to it. */
    void requireGroup(String name, RuleSource source) {
        requiredGroups.put(name, source);
    }

    void groupApplies(String name) {
        appliedGroups.add(name);
    }

    /** Rejects the login unless a condition holds. */
    void require(Check check) {
        if (unmet.isEmpty() && !check.condition().test().test(request)) {
            unmet = Optional.of(check);
        }
    }

    /** A group never replaces the user's own limit, and can only lower another one. */
    void limitSessions(SessionLimit sessions, boolean override) {
        boolean group = current.kind() != RuleSet.Kind.USER && !current.isEntry();
        if (limit.isEmpty() || (override && !group)) {
            limit = Optional.of(sessions);
            ownLimit = current.kind() == RuleSet.Kind.USER;
        } else if (override && !ownLimit) {
            limit = lower(limit, sessions);
        }
    }

    /** Sets a limit that no other row raises. */
    void capSessions(SessionLimit sessions) {
        upperLimit = lower(upperLimit, sessions);
    }

    private static Optional<SessionLimit> lower(Optional<SessionLimit> one, SessionLimit other) {
        return Optional.of(one.filter(first -> first.most() <= other.most()).orElse(other));
    }

    void limitUsage(Quota quota, boolean override) {
        quotas.merge(quota.type(), quota, (earlier, later) -> override ? later : earlier);
    }

    void usePool(LoginTerms.Pool named, boolean override) {
        pools.merge(named.type(), named, (earlier, later) -> override ? later : earlier);
    }

    void throttle(Throttle slower, boolean override) {
        throttle = Optional.of(override ? slower : throttle.orElse(slower));
    }

    LoginTerms terms() {
        return quotas.isEmpty() && pools.isEmpty()
                ? LoginTerms.NONE
                : new LoginTerms(
                        List.copyOf(quotas.values()), throttle, List.copyOf(pools.values()));
    }

    void useProfile(String name, boolean override) {
        profile = Optional.of(override ? name : profile.orElse(name));
    }

    void addCommand(CommandRule command) {
        commands.add(command);
    }

    void addReply(RuleSource source, ReplyItem item) {
        try {
            item.value().apply(request).ifPresent(attribute -> reply.add(item.op(), attribute));
        } catch (IllegalArgumentException e) {
            block(source, e.getMessage());
        }
    }

    Optional<String> profile() {
        return profile;
    }

    /** Returns whether a rule accepts, rejects or gives a password. */
    boolean decidesAuthentication() {
        return blocked.isPresent() || authentication.isDecided();
    }

    Ruling result() {
        authentication.rejection().ifPresent(source -> block(source, REJECTS));
        Optional<Ruling.Refusal> refusal = blocked.or(() -> outOfTime).or(this::missingGroup);
        List<Attribute> attributes = reply.build();
        if (refusal.isPresent()) {
            return Ruling.refused(refusal.get(), messages(attributes));
        }
        authentication.method().ifPresent(this::require);
        if (unmet.isPresent()) {
            return unmet.get().reject(request);
        }
        if (sessionEnd.isPresent()) {
            attributes =
                    SessionTimeout.limit(
                            attributes,
                            Duration.between(request.time().toInstant(), sessionEnd.get()));
        }
        return new Ruling(
                Optional.empty(),
                authentication.open(),
                authentication.passwords(),
                attributes,
                upperLimit.flatMap(cap -> lower(limit, cap)).or(() -> limit),
                commands,
                terms());
    }

    private Optional<Ruling.Refusal> missingGroup() {
        return requiredGroups.keySet().stream()
                .filter(name -> !appliedGroups.contains(name))
                .findFirst()
                .flatMap(
                        name ->
                                refusal(
                                        "the group "
                                                + name
                                                + " is required, and does not apply to this request",
                                        requiredGroups.get(name)));
    }

    /** RFC 3579 does not allow Reply-Message beside EAP-Message. */
    private List<Attribute> messages(List<Attribute> attributes) {
        return request.packet().first(Attribute.EAP_MESSAGE).isPresent()
                ? List.of()
                : attributes.stream()
                        .filter(one -> one.vendor() == 0 && one.type() == Attribute.REPLY_MESSAGE)
                        .toList();
    }
}
