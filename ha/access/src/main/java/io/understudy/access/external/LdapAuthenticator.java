package io.understudy.access.external;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.Filter;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import io.understudy.access.account.model.DirectorySettings;
import io.understudy.access.account.model.ExternalName;
import io.understudy.access.api.SignInSettings;
import io.understudy.ldap.HostNameCheck;
import io.understudy.ldap.LdapClient;
import io.understudy.ldap.LdapFailure;
import io.understudy.ldap.LdapServer;
import io.understudy.ldap.LdapSession;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Authenticates console users against an LDAP directory, and maps their groups to a role. */
public final class LdapAuthenticator {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration SERVER_TIMEOUT = Duration.ofSeconds(3);

    private final LdapClient client =
            new LdapClient(
                    new LdapClient.Options(CONNECT_TIMEOUT, SERVER_TIMEOUT, HostNameCheck.STRICT));

    /**
     * The result of a search.
     *
     * @param account the user's name without a domain, whichever form was typed
     * @param subject the entry's permanent ID; empty if it has none
     */
    public record Lookup(SignInSettings.Found found, String account, String subject) {}

    /**
     * Finds a user with their groups, and checks the password.
     *
     * @param settings with the decrypted bind password
     * @param password empty to look up only account and groups
     * @throws RefusedException with {@link ErrorCode#DIRECTORY_SILENT} if no server answers
     */
    public Lookup lookUp(DirectorySettings settings, String name, String password)
            throws RefusedException {
        LdapClient.Result<Lookup> result =
                client.query(
                        servers(settings),
                        TrustedCertificates.context(settings.authority()),
                        () -> false,
                        session -> lookUp(session, settings, name, password));
        return result.value().orElseThrow(() -> unavailable(result.failures()));
    }

    private static Lookup lookUp(
            LdapSession session, DirectorySettings settings, String name, String password)
            throws LDAPException {
        if (!settings.reader().isEmpty()) {
            session.bind(new SimpleBindRequest(settings.reader(), settings.password()));
        }
        String server = session.server().url();
        DirectoryUserSearch users = new DirectoryUserSearch(session, settings);
        Optional<ExternalName> login = ExternalName.read(name);
        Optional<DirectoryUserSearch.User> found =
                login.isEmpty() ? Optional.empty() : users.find(login.get());
        if (found.isEmpty()) {
            return new Lookup(
                    new SignInSettings.Found(server, "", false, "", List.of(), Optional.empty()),
                    name,
                    "");
        }
        DirectoryUserSearch.User user = found.get();
        String dn = user.entry().getDN();
        String uid =
                Objects.requireNonNullElse(user.entry().getAttributeValue("uid"), user.account());
        Set<DN> groups = session.groups(settings.base(), dn, Optional.of(uid));
        String error = password.isEmpty() ? "no password" : bindError(session, dn, password);
        return new Lookup(
                new SignInSettings.Found(
                        server,
                        dn,
                        error.isEmpty(),
                        error,
                        groups.stream().map(DN::toString).toList(),
                        settings.groups().best(group -> contains(groups, group))),
                user.account(),
                user.id());
    }

    private static boolean contains(Set<DN> groups, String group) {
        try {
            return groups.contains(new DN(group));
        } catch (LDAPException malformed) {
            return false;
        }
    }

    /** Returns why the server rejects the password; empty if it accepts it. */
    private static String bindError(LdapSession session, String dn, String password)
            throws LDAPException {
        try {
            session.bind(new SimpleBindRequest(dn, password));
            return "";
        } catch (LDAPException e) {
            if (!e.getResultCode().isConnectionUsable()) {
                throw e;
            }
            String detail = e.getDiagnosticMessage();
            return e.getResultCode().getName() + (detail == null ? "" : ": " + detail);
        }
    }

    private static RefusedException unavailable(List<LdapFailure> failures) {
        Phrase causes =
                failures.stream()
                        .map(
                                failure ->
                                        Phrase.of(
                                                "and-said", failure.server().url(), cause(failure)))
                        .reduce((first, second) -> Phrase.of("and-then", first, second))
                        .orElse(Phrase.of("write-directory-address"));
        return new RefusedException(
                ErrorCode.DIRECTORY_SILENT, Phrase.of("directory-does-not-answer", causes));
    }

    private static Phrase cause(LdapFailure failure) {
        return switch (failure.kind()) {
            case TIMEOUT -> Phrase.of("heard.no-answer", SERVER_TIMEOUT.toSeconds());
            case START_TLS_REFUSED -> Phrase.of("heard.no-start-tls");
            case OTHER -> Phrase.plain(failure.message());
        };
    }

    private static List<LdapServer> servers(DirectorySettings settings) throws RefusedException {
        List<LdapServer> servers = new ArrayList<>();
        for (String url : settings.servers()) {
            Optional<LdapServer> server = LdapServer.parse(url);
            if (server.isEmpty()) {
                throw invalid(
                        Phrase.of("no-directory-address", url),
                        Phrase.of("write-directory-address"));
            }
            servers.add(server.get());
        }
        return servers;
    }

    /**
     * Validates settings without connecting.
     *
     * @throws RefusedException with {@link ErrorCode#MALFORMED_REQUEST}, naming the field
     */
    public static void check(DirectorySettings settings) throws RefusedException {
        TrustedCertificates.context(settings.authority());
        servers(settings);
        try {
            if (!DirectoryUserSearch.hasName(Filter.create(settings.filter()))) {
                throw invalid(
                        Phrase.of("filter-without-name", DirectorySettings.NAME),
                        Phrase.of("write-one-like", DirectorySettings.USUAL_FILTER));
            }
        } catch (LDAPException notAFilter) {
            throw invalid(
                    Phrase.of("filter-unreadable", notAFilter),
                    Phrase.of("write-one-like", DirectorySettings.USUAL_FILTER));
        }
        List<String> names = new ArrayList<>(settings.groups().all());
        names.add(settings.base());
        for (String name : names) {
            if (!DN.isValidDN(name)) {
                throw invalid(
                        Phrase.of("no-directory-name", name),
                        Phrase.of("write-one-like", "CN=Operators,OU=Groups,DC=example,DC=com"));
            }
        }
    }

    private static RefusedException invalid(Phrase what, Phrase next) {
        return new RefusedException(ErrorCode.MALFORMED_REQUEST, what, next);
    }
}
