package io.understudy.aaa.directory;

import com.unboundid.ldap.sdk.BindResult;
import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPBindException;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10RequestControl;
import io.understudy.aaa.directory.DirectoryPlace.MappedGroup;
import io.understudy.ldap.AccountStatus;
import io.understudy.ldap.LdapSession;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up one RADIUS user. The name is only ever a value in a filter, never part of its text. */
final class DirectoryUserQuery {

    private static final String PRINCIPAL_NAME = "userPrincipalName";
    private static final String ACCOUNT_NAME = "sAMAccountName";

    private final LdapSession session;
    private final DirectoryPlace place;
    private final List<String> nameAttributes;

    DirectoryUserQuery(LdapSession session, DirectoryPlace place) throws LDAPException {
        this.session = session;
        this.place = place;
        List<String> defaults =
                session.isActiveDirectory() ? List.of(ACCOUNT_NAME) : List.of(ACCOUNT_NAME, "uid");
        this.nameAttributes = place.nameAttributes().isEmpty() ? defaults : place.nameAttributes();
    }

    /**
     * Checks account, groups and password. The password is last, so that failed binds cannot lock
     * accounts that would be rejected anyway.
     *
     * @param name in lower case, without a domain
     * @param typed in lower case, as the user gave it; an account with this user principal name
     *     comes first, as it does in Windows
     */
    DirectoryAnswer run(String name, String typed, Credential credential, Instant now)
            throws LDAPException {
        List<SearchResultEntry> principals = principals(typed);
        List<SearchResultEntry> users =
                principals.isEmpty() ? users(nameAttributes, name) : principals;
        if (users.size() != 1) {
            return DirectoryAnswer.against(
                    users.isEmpty() ? AccountObstacle.UNKNOWN : AccountObstacle.SEVERAL);
        }
        Entry user = users.get(0);
        String domain = domain(user);
        // Every account also has the implicit principal name ACCOUNT@DOMAIN.
        if (credential instanceof Credential.Certificate
                && principals.isEmpty()
                && !typed.equalsIgnoreCase(name + "@" + domain)) {
            return DirectoryAnswer.against(AccountObstacle.UNKNOWN);
        }
        Optional<AccountObstacle> obstacle = AccountObstacle.of(user, now);
        if (obstacle.isPresent()) {
            return DirectoryAnswer.against(obstacle.get());
        }
        Set<DN> there =
                session.groups(
                        place.base().toString(),
                        user.getDN(),
                        Optional.ofNullable(user.getAttributeValue("uid")));
        List<String> here =
                place.groups().stream()
                        .filter(group -> there.contains(group.there()))
                        .map(MappedGroup::here)
                        .distinct()
                        .toList();
        if (here.isEmpty()) {
            return DirectoryAnswer.against(AccountObstacle.NO_GROUP);
        }
        if (credential instanceof Credential.Password password) {
            obstacle = AccountObstacle.of(bind(user, password.value()));
        }
        List<String> aliases =
                principals.isEmpty() ? List.of() : values(user, nameAttributes).toList();
        String account = values(user, List.of(ACCOUNT_NAME, "uid")).findFirst().orElse(name);
        return new DirectoryAnswer(obstacle, here, aliases, account, domain, new byte[0]);
    }

    private static String domain(Entry user) throws LDAPException {
        return Stream.of(user.getParsedDN().getRDNs())
                .filter(part -> part.hasAttribute("dc"))
                .map(part -> part.getAttributeValues()[0])
                .collect(Collectors.joining("."));
    }

    /** A Windows computer logs in as host/NAME.DOMAIN, one of its service principal names. */
    private List<SearchResultEntry> principals(String name) throws LDAPException {
        boolean computer = name.startsWith("host/");
        if (!computer && !name.contains("@")) {
            return List.of();
        }
        String attribute = computer ? "servicePrincipalName" : PRINCIPAL_NAME;
        return users(
                Stream.concat(Stream.of(attribute), nameAttributes.stream()).distinct().toList(),
                name);
    }

    private List<SearchResultEntry> users(List<String> attributes, String name)
            throws LDAPException {
        List<String> wanted = new ArrayList<>(attributes);
        wanted.addAll(AccountStatus.ATTRIBUTES);
        wanted.add("uid");
        wanted.add(ACCOUNT_NAME);
        List<Filter> named =
                attributes.stream()
                        .map(attribute -> Filter.createEqualityFilter(attribute, name))
                        .toList();
        return search(named, wanted.toArray(String[]::new)).stream()
                .filter(user -> isNamed(user, attributes, name))
                .toList();
    }

    /**
     * A directory overlooks blanks and accents; each such spelling would be a user of its own for
     * limits, and pass a row that refuses the name.
     */
    private static boolean isNamed(Entry user, List<String> attributes, String name) {
        return values(user, attributes)
                .anyMatch(value -> value.toLowerCase(Locale.ROOT).equals(name));
    }

    private static Stream<String> values(Entry user, List<String> attributes) {
        return attributes.stream()
                .map(user::getAttributeValues)
                .filter(Objects::nonNull)
                .flatMap(Arrays::stream);
    }

    private List<SearchResultEntry> search(List<Filter> anyOf, String... attributes)
            throws LDAPException {
        String base = place.base().toString();
        return session.search(
                new SearchRequest(base, SearchScope.SUB, Filter.createORFilter(anyOf), attributes));
    }

    private BindResult bind(Entry user, byte[] password) throws LDAPException {
        try {
            return session.bind(
                    new SimpleBindRequest(
                            user.getDN(),
                            password,
                            new DraftBeheraLDAPPasswordPolicy10RequestControl()));
        } catch (LDAPBindException refused) {
            return refused.getBindResult();
        }
    }
}
