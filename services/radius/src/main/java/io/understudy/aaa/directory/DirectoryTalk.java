package io.understudy.aaa.directory;

import com.unboundid.ldap.sdk.BindResult;
import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPBindException;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import com.unboundid.ldap.sdk.experimental.DraftBeheraLDAPPasswordPolicy10RequestControl;
import io.understudy.aaa.directory.DirectoryPlace.MappedGroup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The questions about one user, on a connection that may read. Names are values, never filters. */
final class DirectoryTalk {

    /** Groups within groups count down to this depth. */
    private static final int DEEPEST = 10;

    private static final String PRINCIPAL_NAME = "userPrincipalName";

    private final LDAPConnection connection;
    private final DirectorySchema schema;
    private final DirectoryPlace place;

    DirectoryTalk(LDAPConnection connection, DirectoryPlace place) throws LDAPException {
        this.schema = DirectorySchema.of(connection, place.nameAttributes());
        this.connection = connection;
        this.place = place;
    }

    /**
     * Asks about a user. The password comes last: a wrong one counts towards a lock, which only
     * those should risk who could get in.
     *
     * @param name in lower case, without a domain
     * @param typed in lower case, as the user gave it; an account with this user principal name
     *     comes first, as it does in Windows
     */
    DirectoryAnswer about(String name, String typed, Optional<byte[]> password, Instant now)
            throws LDAPException {
        List<SearchResultEntry> principals = typed.contains("@") ? principals(typed) : List.of();
        List<SearchResultEntry> users =
                principals.isEmpty() ? users(schema.names(), name) : principals;
        if (users.size() != 1) {
            return DirectoryAnswer.against(
                    users.isEmpty() ? AccountObstacle.UNKNOWN : AccountObstacle.SEVERAL);
        }
        Entry user = users.get(0);
        Optional<AccountObstacle> obstacle = AccountObstacle.of(user, now);
        if (obstacle.isPresent()) {
            return DirectoryAnswer.against(obstacle.get());
        }
        Set<DN> there = groups(user);
        List<String> here =
                place.groups().stream()
                        .filter(group -> there.contains(group.there()))
                        .map(MappedGroup::here)
                        .distinct()
                        .toList();
        if (here.isEmpty()) {
            return DirectoryAnswer.against(AccountObstacle.NO_GROUP);
        }
        if (password.isPresent()) {
            obstacle = AccountObstacle.of(bind(user, password.get()));
        }
        List<String> aliases =
                principals.isEmpty() ? List.of() : values(user, schema.names()).toList();
        return new DirectoryAnswer(obstacle, here, aliases);
    }

    private List<SearchResultEntry> principals(String name) throws LDAPException {
        return users(
                Stream.concat(Stream.of(PRINCIPAL_NAME), schema.names().stream())
                        .distinct()
                        .toList(),
                name);
    }

    private List<SearchResultEntry> users(List<String> attributes, String name)
            throws LDAPException {
        List<String> wanted = new ArrayList<>(attributes);
        wanted.addAll(AccountObstacle.ATTRIBUTES);
        wanted.add("uid");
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

    private Set<DN> groups(Entry user) throws LDAPException {
        Set<DN> found = new HashSet<>();
        List<Filter> members = new ArrayList<>();
        addMember(members, user);
        if (schema.posixGroups() && user.hasAttribute("uid")) {
            members.add(Filter.createEqualityFilter("memberUid", user.getAttributeValue("uid")));
        }
        for (int depth = 0; depth < DEEPEST && !members.isEmpty(); depth++) {
            List<SearchResultEntry> groups = search(members, SearchRequest.NO_ATTRIBUTES);
            members.clear();
            for (Entry group : groups) {
                if (found.add(group.getParsedDN())) {
                    addMember(members, group);
                }
            }
        }
        return found;
    }

    private void addMember(List<Filter> members, Entry member) {
        for (String attribute : schema.members()) {
            members.add(Filter.createEqualityFilter(attribute, member.getDN()));
        }
    }

    private List<SearchResultEntry> search(List<Filter> anyOf, String... attributes)
            throws LDAPException {
        String base = place.base().toString();
        return connection
                .search(base, SearchScope.SUB, Filter.createORFilter(anyOf), attributes)
                .getSearchEntries();
    }

    private BindResult bind(Entry user, byte[] password) throws LDAPException {
        try {
            return connection.bind(
                    new SimpleBindRequest(
                            user.getDN(),
                            password,
                            new DraftBeheraLDAPPasswordPolicy10RequestControl()));
        } catch (LDAPBindException refused) {
            return refused.getBindResult();
        }
    }
}
