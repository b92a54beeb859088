package io.understudy.aaa.directory;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.LDAPException;
import io.understudy.aaa.settings.RadiusKeys;
import io.understudy.ldap.LdapServer;
import io.understudy.part.settings.PartFile;
import io.understudy.part.settings.Setting;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The directory as the server's settings have it.
 *
 * @param authorityFile certificates by which the servers are known; empty for those of the host
 * @param reader the account that looks up users and groups; empty if anybody may
 * @param base users and groups are below it
 * @param nameAttributes one of them has the name under which a user logs in; empty for the default
 *     of the kind of directory
 * @param groups in the order in which their rules count
 * @param ntlmAuth Samba's ntlm_auth with its options; empty if MS-CHAPv2 is not checked
 */
public record DirectoryPlace(
        List<LdapServer> servers,
        Optional<Path> authorityFile,
        Optional<ReadingAccount> reader,
        DN base,
        List<String> nameAttributes,
        List<MappedGroup> groups,
        List<String> ntlmAuth) {

    /**
     * An account of the directory that may read.
     *
     * @param passwordFile read anew for each connection
     */
    public record ReadingAccount(String name, Path passwordFile) {}

    /** A group of the directory, and the group of the tables whose rules its members have. */
    public record MappedGroup(DN there, String here) {}

    /**
     * Reads the settings; empty if they name no directory.
     *
     * @throws IllegalArgumentException if something in them is wrong; the message says what
     */
    public static Optional<DirectoryPlace> read(PartFile settings) {
        if (!settings.hasAny("directory.")) {
            return Optional.empty();
        }
        Optional<String> reader = settings.text(RadiusKeys.LDAP_READER);
        Optional<Path> password = settings.path(RadiusKeys.LDAP_PASSWORD);
        if (reader.isPresent() != password.isPresent()) {
            throw new IllegalArgumentException(
                    "directory.reader and directory.password-file belong together");
        }
        return Optional.of(
                new DirectoryPlace(
                        words(needed(settings, RadiusKeys.LDAP_SERVERS), ",").stream()
                                .map(DirectoryPlace::server)
                                .toList(),
                        settings.path(RadiusKeys.LDAP_CA),
                        reader.map(name -> new ReadingAccount(name, password.orElseThrow())),
                        name(RadiusKeys.LDAP_BASE, needed(settings, RadiusKeys.LDAP_BASE)),
                        words(settings.text(RadiusKeys.LDAP_NAMES).orElse(""), ","),
                        words(needed(settings, RadiusKeys.LDAP_GROUPS), ";").stream()
                                .map(DirectoryPlace::group)
                                .toList(),
                        words(settings.value(RadiusKeys.NTLM_AUTH), "\\s+")));
    }

    private static String needed(PartFile settings, Setting key) {
        return settings.text(key)
                .filter(text -> !text.matches("[\\s,;]*"))
                .orElseThrow(() -> new IllegalArgumentException("a directory needs " + key));
    }

    private static List<String> words(String text, String between) {
        return Arrays.stream(text.split(between))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private static LdapServer server(String text) {
        String wrong = "directory.servers: write '" + text + "' like ldaps://dc1.example.com";
        return LdapServer.parse(text).orElseThrow(() -> new IllegalArgumentException(wrong));
    }

    private static MappedGroup group(String text) {
        List<String> sides = words(text, "->");
        if (sides.size() != 2) {
            throw new IllegalArgumentException(
                    "directory.groups: write '"
                            + text
                            + "' like CN=Staff,DC=example,DC=com -> staff, with ; before the next");
        }
        return new MappedGroup(name(RadiusKeys.LDAP_GROUPS, sides.get(0)), sides.get(1));
    }

    private static DN name(Setting key, String text) {
        try {
            return new DN(text);
        } catch (LDAPException e) {
            throw new IllegalArgumentException(
                    key + ": write '" + text + "' as a whole name, like OU=Staff,DC=example,DC=com",
                    e);
        }
    }
}
