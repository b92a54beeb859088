package io.understudy.aaa.directory;

import com.unboundid.ldap.sdk.Entry;
import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import java.util.List;

/**
 * The attributes by which users and groups are searched. Active Directory indexes neither uid,
 * uniqueMember nor memberUid, and one of them in a filter makes it read every object of the domain.
 *
 * @param names attributes that hold a login name
 * @param members attributes of a group that hold the DN of a member
 * @param posixGroups whether groups may also list members by memberUid
 */
record DirectorySchema(List<String> names, List<String> members, boolean posixGroups) {

    private static final String CAPABILITIES = "supportedCapabilities";

    /** LDAP_CAP_ACTIVE_DIRECTORY_OID, which each domain controller lists in its root DSE. */
    private static final String ACTIVE_DIRECTORY = "1.2.840.113556.1.4.800";

    /**
     * Asks the server what it is.
     *
     * @param configured the name attributes of the settings; empty for the default
     */
    static DirectorySchema of(LDAPConnection connection, List<String> configured)
            throws LDAPException {
        if (isActiveDirectory(connection)) {
            return new DirectorySchema(
                    configured.isEmpty() ? List.of("sAMAccountName") : configured,
                    List.of("member"),
                    false);
        }
        return new DirectorySchema(
                configured.isEmpty() ? List.of("sAMAccountName", "uid") : configured,
                List.of("member", "uniqueMember"),
                true);
    }

    private static boolean isActiveDirectory(LDAPConnection connection) throws LDAPException {
        try {
            Entry root = connection.getEntry("", CAPABILITIES);
            return root != null && root.hasAttributeValue(CAPABILITIES, ACTIVE_DIRECTORY);
        } catch (LDAPException e) {
            if (ResultCode.isClientSideResultCode(e.getResultCode())) {
                throw e;
            }
            // Other servers may hide their root DSE; Active Directory never does.
            return false;
        }
    }
}
