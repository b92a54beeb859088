package io.understudy.aaa.policy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * How one login must prove itself. As in FreeRADIUS, {@code Auth-Type} and each password attribute
 * have one value, which a later {@code :=} replaces.
 */
final class Authentication {
    private static final String CLEARTEXT = "cleartext-password";
    private static final String WITH_HEADER = "password-with-header";

    /** By attribute. The passwords of one row are spellings of the same one. */
    private final Map<String, List<KnownPassword>> passwords = new LinkedHashMap<>(4);

    private List<KnownPassword> condition = List.of();
    private Optional<Type> type = Optional.empty();
    private boolean typeOfDefault;
    private boolean ownPassword;

    /** The meaning of an {@code Auth-Type} value. */
    enum Demand {
        ACCEPT,
        REJECT,
        PASSWORD
    }

    /**
     * A value of {@code Auth-Type}.
     *
     * @param method the only password method that it allows
     */
    record Type(RuleSource source, Demand demand, Optional<AuthMethod> method) {}

    void addPassword(RuleSet set, String attribute, List<KnownPassword> row, boolean overrides) {
        if (set.kind() == RuleSet.Kind.UNORDERED_DEFAULT && ownPassword) {
            return;
        }
        String key = attribute.toLowerCase(Locale.ROOT).replace("sha1-", "sha-");
        if (overrides || !passwords.containsKey(key)) {
            passwords.put(key, row);
        }
        ownPassword |= set.kind() == RuleSet.Kind.USER;
        // An entry for guests must not open the accounts that are created after the import.
        if (set.kind() == RuleSet.Kind.USER
                && !set.isEntry()
                && typeOfDefault
                && is(Demand.ACCEPT)) {
            type = Optional.empty();
        }
    }

    /** Without {@code overrides}, it counts only if neither a row nor the request has set one. */
    void setType(RuleSet set, Type next, boolean overrides, RuleRequest request) {
        boolean unordered =
                set.kind() == RuleSet.Kind.UNORDERED_DEFAULT && next.demand() == Demand.ACCEPT;
        if (unordered && (ownPassword || type.isPresent())) {
            return;
        }
        boolean unset = type.isEmpty() && AuthMethod.PAP.allows(request) && !request.isWithinEap();
        if (overrides || unset) {
            type = Optional.of(next);
            typeOfDefault = set.kind() == RuleSet.Kind.DEFAULT_ENTRY;
        }
    }

    /** Makes a password the condition of an {@code Accept}; false if there is one already. */
    boolean acceptOnlyWith(List<KnownPassword> password) {
        boolean first = condition.isEmpty();
        condition = password;
        return first;
    }

    /** Returns the row whose {@code Auth-Type} rejects every request. */
    Optional<RuleSource> rejection() {
        boolean twoPasswords = !condition.isEmpty() && is(Demand.PASSWORD);
        return type.filter(any -> is(Demand.REJECT) || twoPasswords).map(Type::source);
    }

    /** Returns the row that waives the password. */
    Optional<String> open() {
        return type.filter(any -> is(Demand.ACCEPT) && condition.isEmpty())
                .map(accept -> accept.source().rule());
    }

    /** Returns the check for the password method, if one is required. */
    Optional<Check> method() {
        return type.flatMap(
                set -> set.method().map(only -> new Check(set.source().rule(), only.required())));
    }

    /** Returns the passwords in the order in which FreeRADIUS looks for one that it can check. */
    List<KnownPassword> passwords() {
        if (!condition.isEmpty()) {
            return condition;
        }
        List<KnownPassword> ordered = new ArrayList<>(1);
        passwords.forEach(
                (attribute, row) -> {
                    if (!attribute.equals(WITH_HEADER) && !attribute.equals("user-password")) {
                        ordered.addAll(row);
                    }
                });
        if (!passwords.containsKey(CLEARTEXT)) {
            ordered.addAll(passwords.getOrDefault(WITH_HEADER, List.of()));
            ordered.addAll(passwords.getOrDefault("user-password", List.of()));
        }
        return ordered;
    }

    /** Returns whether a row accepts, rejects or gives a password. */
    boolean isDecided() {
        return is(Demand.ACCEPT) || is(Demand.REJECT) || !passwords.isEmpty();
    }

    private boolean is(Demand demand) {
        return type.isPresent() && type.get().demand() == demand;
    }
}
