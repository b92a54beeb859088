package io.understudy.access.external;

import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.LDAPSearchException;
import com.unboundid.ldap.sdk.RDN;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SearchRequest;
import com.unboundid.ldap.sdk.SearchResultEntry;
import com.unboundid.ldap.sdk.SearchScope;
import io.understudy.access.account.model.DirectorySettings;
import io.understudy.access.account.model.ExternalName;
import io.understudy.ldap.AccountStatus;
import io.understudy.ldap.LdapSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the directory entry for a login name. Every form of the name leads to the same account
 * name, and the entry always has to match the configured filter.
 */
final class DirectoryUserSearch {

    private static final String ACCOUNT_NAME = "sAMAccountName";
    private static final String UID = "uid";
    private static final String MAIL = "mail";

    /** Active Directory computes {@code DOMAIN\name} here. */
    private static final String PRINCIPAL_NAME = "msDS-PrincipalName";

    private static final String FLAGS = "userAccountControl";
    private static final int DISABLED = 2;

    private final LdapSession session;
    private final DirectorySettings settings;
    private final boolean activeDirectory;

    /**
     * A user who was found.
     *
     * @param account the name by which the configured filter finds the entry
     */
    record User(Entry entry, String account) {

        /** Returns the ID that a new entry with the same name does not have; empty: none. */
        String id() {
            return AccountStatus.id(entry);
        }
    }

    /** Asks the server whether it is Active Directory. */
    DirectoryUserSearch(LdapSession session, DirectorySettings settings) throws LDAPException {
        this.session = session;
        this.settings = settings;
        this.activeDirectory = session.isActiveDirectory();
    }

    /** Returns the user; empty if there is none, or several, or the account is disabled. */
    Optional<User> find(ExternalName name) throws LDAPException {
        return resolve(name).filter(user -> isEnabled(user.entry()));
    }

    private Optional<User> resolve(ExternalName name) throws LDAPException {
        if (name.hasDomainPrefix()) {
            return byAccount(name.user()).filter(user -> hasPrincipalName(user.entry(), name));
        }
        Optional<User> direct = byAccount(name.text());
        if (direct.isPresent() || name.domainSuffix().isEmpty()) {
            return direct;
        }
        // As in Active Directory, an explicit UPN comes before the implicit account@domain.
        Optional<Entry> explicit =
                only(Filter.createEqualityFilter("userPrincipalName", name.text()));
        if (explicit.isPresent()) {
            return throughFilter(explicit.get());
        }
        Optional<User> implicit = byAccount(name.user());
        return implicit.isPresent() && isInDomain(implicit.get().entry(), name)
                ? implicit
                : Optional.empty();
    }

    private Optional<User> throughFilter(Entry entry) throws LDAPException {
        String account =
                entry.getAttributeValue(entry.hasAttribute(ACCOUNT_NAME) ? ACCOUNT_NAME : UID);
        return account == null
                ? Optional.empty()
                : byAccount(account).filter(user -> user.entry().getDN().equals(entry.getDN()));
    }

    private Optional<User> byAccount(String account) throws LDAPException {
        Filter filter =
                activeDirectory && settings.filter().equals(DirectorySettings.USUAL_FILTER)
                        ? Filter.createEqualityFilter(ACCOUNT_NAME, account)
                        : named(Filter.create(settings.filter()), account);
        return only(filter).map(entry -> new User(entry, account));
    }

    private Optional<Entry> only(Filter filter) throws LDAPException {
        String[] attributes =
                Stream.concat(
                                Stream.of(ACCOUNT_NAME, UID, MAIL, PRINCIPAL_NAME, FLAGS),
                                AccountStatus.IDS.stream())
                        .toArray(String[]::new);
        SearchRequest search =
                new SearchRequest(settings.base(), SearchScope.SUB, filter, attributes);
        search.setSizeLimit(2);
        try {
            List<SearchResultEntry> found = session.search(search);
            return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
        } catch (LDAPSearchException e) {
            if (e.getResultCode() != ResultCode.SIZE_LIMIT_EXCEEDED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Other directories have no short domain name to compare with. */
    private static boolean hasPrincipalName(Entry entry, ExternalName name) {
        String principal = entry.getAttributeValue(PRINCIPAL_NAME);
        if (principal == null || principal.indexOf('\\') < 0) {
            return true;
        }
        int prefix = principal.indexOf('\\') + 1;
        return principal.regionMatches(true, 0, name.text(), 0, prefix)
                || name.text()
                        .regionMatches(
                                true, 0, dnsDomain(entry) + '\\', 0, name.text().indexOf('\\') + 1);
    }

    private static boolean isInDomain(Entry entry, ExternalName name) {
        return dnsDomain(entry).equalsIgnoreCase(name.domainSuffix())
                || entry.hasAttributeValue(MAIL, name.text());
    }

    /** Returns example.com for an entry below dc=example,dc=com. */
    private static String dnsDomain(Entry entry) {
        List<String> labels = new ArrayList<>();
        try {
            for (RDN part : entry.getParsedDN().getRDNs()) {
                if (part.hasAttribute("dc")) {
                    labels.add(part.getAttributeValues()[0]);
                }
            }
        } catch (LDAPException malformed) {
            return "";
        }
        return String.join(".", labels);
    }

    private static boolean isEnabled(Entry entry) {
        Integer flags = entry.getAttributeValueAsInteger(FLAGS);
        return flags == null || (flags & DISABLED) == 0;
    }

    /** The name that was typed is a value to compare with, never a part of the filter's text. */
    private static Filter named(Filter filter, String name) {
        return switch (filter.getFilterType()) {
            case Filter.FILTER_TYPE_AND ->
                    Filter.createANDFilter(named(filter.getComponents(), name));
            case Filter.FILTER_TYPE_OR ->
                    Filter.createORFilter(named(filter.getComponents(), name));
            case Filter.FILTER_TYPE_NOT ->
                    Filter.createNOTFilter(named(filter.getNOTComponent(), name));
            case Filter.FILTER_TYPE_EQUALITY ->
                    filter.getAssertionValue().equals(DirectorySettings.NAME)
                            ? Filter.createEqualityFilter(filter.getAttributeName(), name)
                            : filter;
            default -> filter;
        };
    }

    private static Filter[] named(Filter[] filters, String name) {
        Filter[] all = new Filter[filters.length];
        for (int i = 0; i < all.length; i++) {
            all[i] = named(filters[i], name);
        }
        return all;
    }

    /** Returns whether a filter has the placeholder for the name. */
    static boolean hasName(Filter filter) {
        return !named(filter, "x").equals(filter);
    }
}
