package io.understudy.ldap;

import com.unboundid.asn1.ASN1OctetString;
import com.unboundid.ldap.sdk.BindResult;
import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResult;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import com.unboundid.ldap.sdk.controls.SimplePagedResultsControl;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The encrypted connection of one {@link LdapClient.Query}. Not thread-safe. */
public final class LdapSession {

    /** LDAP_CAP_ACTIVE_DIRECTORY_OID, which domain controllers list in their root DSE. */
    private static final String ACTIVE_DIRECTORY = "1.2.840.113556.1.4.800";

    private static final String CAPABILITIES = "supportedCapabilities";
    private static final int PAGE_SIZE = 500;
    private static final int MAX_GROUP_DEPTH = 10;
    private static final int MAX_EXPANDED_GROUPS = 10_000;
    private static final int FILTERS_PER_SEARCH = 200;

    private final LdapServer server;
    private final LDAPConnection connection;
    private Boolean activeDirectory;

    LdapSession(LdapServer server, LDAPConnection connection) {
        this.server = server;
        this.connection = connection;
    }

    public LdapServer server() {
        return server;
    }

    /** Authenticates the connection; throws if the server rejects the credentials. */
    public BindResult bind(SimpleBindRequest request) throws LDAPException {
        return connection.bind(request);
    }

    /** Returns the matching entries. */
    public List<SearchResultEntry> search(SearchRequest request) throws LDAPException {
        return connection.search(request).getSearchEntries();
    }

    /**
     * Passes all matching entries to an action, page by page. Throws unless the result is complete.
     */
    public void searchAll(SearchRequest request, int limit, Consumer<Entry> action)
            throws LDAPException {
        ASN1OctetString cookie = null;
        int count = 0;
        do {
            request.setControls(new SimplePagedResultsControl(PAGE_SIZE, cookie));
            SearchResult page = connection.search(request);
            count += page.getEntryCount();
            if (count > limit) {
                throw new LDAPException(
                        ResultCode.SIZE_LIMIT_EXCEEDED, "more than " + limit + " entries match");
            }
            page.getSearchEntries().forEach(action);
            SimplePagedResultsControl next = SimplePagedResultsControl.get(page);
            cookie = next != null && next.moreResultsToReturn() ? next.getCookie() : null;
        } while (cookie != null);
    }

    /**
     * Returns whether the server is Active Directory. It does not index uid, uniqueMember and
     * memberUid, and scans the whole domain for a filter with one of them.
     */
    public boolean isActiveDirectory() throws LDAPException {
        if (activeDirectory == null) {
            try {
                Entry root = connection.getEntry("", CAPABILITIES);
                activeDirectory =
                        root != null && root.hasAttributeValue(CAPABILITIES, ACTIVE_DIRECTORY);
            } catch (LDAPException e) {
                if (e.getResultCode().isClientSideResultCode()) {
                    throw e;
                }
                // Other servers may hide their root DSE; Active Directory never does.
                activeDirectory = false;
            }
        }
        return activeDirectory;
    }

    /**
     * Returns a user's groups below a base DN: the direct ones first, then nested ones.
     *
     * @param uid the name by which POSIX groups list the user
     */
    public Set<DN> groups(String base, String userDn, Optional<String> uid) throws LDAPException {
        Set<DN> groups = new LinkedHashSet<>();
        List<Filter> level = new ArrayList<>(hasMember(userDn));
        if (uid.isPresent() && !isActiveDirectory()) {
            level.add(Filter.createEqualityFilter("memberUid", uid.get()));
        }
        for (int depth = 0; depth < MAX_GROUP_DEPTH && !level.isEmpty(); depth++) {
            List<Filter> next = new ArrayList<>();
            for (int i = 0; i < level.size(); i += FILTERS_PER_SEARCH) {
                Filter any =
                        Filter.createORFilter(
                                level.subList(i, Math.min(i + FILTERS_PER_SEARCH, level.size())));
                for (Entry group :
                        search(
                                new SearchRequest(
                                        base, SearchScope.SUB, any, SearchRequest.NO_ATTRIBUTES))) {
                    if (groups.add(group.getParsedDN()) && groups.size() <= MAX_EXPANDED_GROUPS) {
                        next.addAll(hasMember(group.getDN()));
                    }
                }
            }
            level = next;
        }
        return groups;
    }

    private List<Filter> hasMember(String dn) throws LDAPException {
        Filter member = Filter.createEqualityFilter("member", dn);
        return isActiveDirectory()
                ? List.of(member)
                : List.of(member, Filter.createEqualityFilter("uniqueMember", dn));
    }
}
