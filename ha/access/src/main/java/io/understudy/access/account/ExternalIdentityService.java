package io.understudy.access.account;

import io.understudy.access.account.model.AccountName;
import io.understudy.access.account.model.DirectorySettings;
import io.understudy.access.account.model.ExternalRole;
import io.understudy.access.account.model.Identity;
import io.understudy.access.account.model.ProviderSettings;
import io.understudy.access.account.model.SessionTicket;
import io.understudy.access.account.model.SignInSources;
import io.understudy.access.api.LoginSessions;
import io.understudy.access.api.SignInSettings;
import io.understudy.access.external.LdapAuthenticator;
import io.understudy.access.external.OidcClient;
import io.understudy.access.external.PendingLogin;
import io.understudy.access.role.Role;
import io.understudy.cluster.peer.ClusterCipher;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Authenticates users through LDAP or OpenID Connect. Their role is stored in the session ticket,
 * so it is valid on either node and while the directory is unreachable.
 */
public final class ExternalIdentityService implements SignInSettings {

    private static final System.Logger LOG =
            System.getLogger(ExternalIdentityService.class.getName());

    /** How often the groups of a signed-in directory user are checked again. */
    private static final Duration RECHECK_INTERVAL = Duration.ofMinutes(15);

    /** Time allowed for signing in at the provider. */
    private static final Duration SIGN_IN_TIMEOUT = Duration.ofMinutes(10);

    /** Maximum concurrent requests per external system. */
    private static final int MAX_CONCURRENT = 4;

    /** Maximum queued requests; each one occupies an HTTP thread. */
    private static final int MAX_WAITING = 8;

    private static final long LONGEST_WAIT_SECONDS = 4;

    /** Errors whose details are hidden from unauthenticated clients. */
    private static final Set<ErrorCode> SILENT =
            Set.of(ErrorCode.DIRECTORY_SILENT, ErrorCode.PROVIDER_SILENT);

    private static final int MAX_WATCHED = 1000;
    private static final int MAX_SERVERS = 4;
    private static final int MAX_NAMES = 100;
    private static final int MAX_CHARACTERS = 1000;
    private static final int LONGEST_AUTHORITY = 32 * 1024;
    private static final int SECRET_BYTES = 32;

    private final AccountRegistryRepository repository;
    private final ClusterCipher secrets;
    private final ClusterCipher stateCipher;
    private final SecureRandom random;
    private final Clock wall;
    private final LdapAuthenticator directory;
    private final OidcClient provider;
    private final BiConsumer<String, Map<String, String>> events;

    /** Separate limits, so that a slow directory does not block the provider, or vice versa. */
    private final Bulkhead directoryCalls = new Bulkhead();

    private final Bulkhead providerCalls = new Bulkhead();
    private final Map<String, GroupCheck> groupChecks = new ConcurrentHashMap<>();
    private final Set<String> due = ConcurrentHashMap.newKeySet();

    /** The result of the last group check. An empty role revokes access. */
    private record GroupCheck(Optional<Role> role, String subject, long at) {}

    /**
     * An authenticated external user.
     *
     * @param account the normalised name
     * @param count the settings version for the session ticket; always negative
     * @param granted the role
     * @param proven the time of authentication, in epoch seconds
     * @param subject the permanent ID in the directory or at the provider; empty if there is none
     */
    record Admitted(String account, long count, ExternalRole granted, long proven, String subject) {

        Identity identity() {
            return Identity.external(granted.by().nameOf(account), subject);
        }
    }

    /**
     * @param key derives a 32-byte key for a purpose, the same on all nodes
     * @param events writes an event from code and details
     */
    ExternalIdentityService(
            AccountRegistryRepository repository,
            Function<String, byte[]> key,
            SecureRandom random,
            Clock wall,
            BiConsumer<String, Map<String, String>> events) {
        this.repository = repository;
        this.secrets = new ClusterCipher(key.apply("people/secrets"), random);
        this.stateCipher = new ClusterCipher(key.apply("people/errands"), random);
        this.random = random;
        this.wall = wall;
        this.directory = new LdapAuthenticator();
        this.provider = new OidcClient(wall);
        this.events = events;
    }

    @Override
    public SignInSources sources() {
        SignInSources kept = repository.registry().sources();
        return new SignInSources(
                kept.count(),
                kept.directory() == null ? null : kept.directory().withPassword(""),
                kept.provider() == null ? null : kept.provider().withSecret(""));
    }

    private interface Change {
        SignInSources of(SignInSources present) throws RefusedException;
    }

    private SignInSources change(Optional<Long> version, String by, Change change)
            throws RefusedException {
        repository.change(
                by,
                registry -> {
                    if (version.isPresent() && version.get() != registry.sources().count()) {
                        throw new RefusedException(
                                ErrorCode.ACCOUNT_CHANGED, Phrase.of("directory-provider-are-not"));
                    }
                    return registry.with(change.of(registry.sources()));
                });
        groupChecks.clear();
        events.accept("SOURCES_CHANGED", Map.of("by", by));
        return sources();
    }

    @Override
    public SignInSources setDirectory(
            Optional<DirectorySettings> settings, Optional<Long> version, String by)
            throws RefusedException {
        if (settings.isPresent()) {
            check(settings.get());
        }
        return change(
                version,
                by,
                present -> {
                    DirectorySettings wanted =
                            settings.isEmpty() ? null : withStoredSecret(settings.get(), present);
                    return present.with(
                            wanted == null
                                    ? null
                                    : wanted.withPassword(secrets.encrypt(wanted.password())));
                });
    }

    @Override
    public SignInSources setProvider(
            Optional<ProviderSettings> settings, Optional<Long> version, String by)
            throws RefusedException {
        if (settings.isPresent()) {
            check(settings.get());
        }
        return change(
                version,
                by,
                present -> {
                    ProviderSettings wanted =
                            settings.isEmpty() ? null : withStoredSecret(settings.get(), present);
                    return present.with(
                            wanted == null
                                    ? null
                                    : wanted.withSecret(secrets.encrypt(wanted.secret())));
                });
    }

    private static void check(DirectorySettings settings) throws RefusedException {
        require(
                !settings.servers().isEmpty() && settings.servers().size() <= MAX_SERVERS,
                Phrase.of("settings-servers", MAX_SERVERS));
        require(
                settings.groups().all().size() <= MAX_NAMES,
                Phrase.of("settings-many", "groups", MAX_NAMES));
        requireShort(settings.authority(), settings.toString());
        LdapAuthenticator.check(settings);
    }

    private static void check(ProviderSettings settings) throws RefusedException {
        require(
                settings.roles().all().size() <= MAX_NAMES,
                Phrase.of("settings-many", "roles", MAX_NAMES));
        requireShort(settings.authority(), settings.toString());
        OidcClient.check(settings);
    }

    private static void requireShort(String authority, String rest) throws RefusedException {
        require(
                authority.length() <= LONGEST_AUTHORITY
                        && rest.length() <= MAX_NAMES * MAX_CHARACTERS,
                Phrase.of("settings-long"));
    }

    private static void require(boolean good, Phrase otherwise) throws RefusedException {
        if (!good) {
            throw new RefusedException(ErrorCode.MALFORMED_REQUEST, otherwise);
        }
    }

    /** Fills in the stored password, but only for the same servers, CA and bind user. */
    private DirectorySettings withStoredSecret(DirectorySettings wanted, SignInSources present)
            throws RefusedException {
        DirectorySettings kept = present.directory();
        if (wanted.reader().isEmpty()) {
            return wanted.withPassword("");
        }
        if (!wanted.password().isEmpty()) {
            return wanted;
        }
        require(kept != null && wanted.trustsAs(kept), Phrase.of("settings-password"));
        return wanted.withPassword(decrypted(kept.password()));
    }

    private ProviderSettings withStoredSecret(ProviderSettings wanted, SignInSources present)
            throws RefusedException {
        ProviderSettings kept = present.provider();
        boolean known = kept != null && wanted.trustsAs(kept);
        return wanted.secret().isEmpty() && known
                ? wanted.withSecret(decrypted(kept.secret()))
                : wanted;
    }

    private String decrypted(String encrypted) throws RefusedException {
        return secrets.decrypt(encrypted)
                .orElseThrow(
                        () ->
                                new RefusedException(
                                        ErrorCode.REFUSED,
                                        Phrase.of("password-for-directory-or"),
                                        Phrase.of("administrator-gives-again-on")));
    }

    @Override
    public Found tryDirectory(DirectorySettings settings, String name, String password)
            throws RefusedException {
        check(settings);
        DirectorySettings whole = withStoredSecret(settings, repository.registry().sources());
        return directoryCalls.ask(() -> directory.lookUp(whole, name, password)).found();
    }

    @Override
    public Provider tryProvider(ProviderSettings settings) throws RefusedException {
        check(settings);
        return providerCalls.ask(() -> provider.discover(settings));
    }

    private interface Call<T> {
        T ask() throws RefusedException;
    }

    /** Limits running and queued requests to one external system. */
    private static final class Bulkhead {

        private final Semaphore free = new Semaphore(MAX_CONCURRENT, true);
        private final AtomicInteger present = new AtomicInteger();

        /** The last logged error. Repeats are not logged, so clients cannot flood the log. */
        private volatile String lastError = "";

        <T> T ask(Call<T> call) throws RefusedException {
            try {
                if (present.incrementAndGet() > MAX_CONCURRENT + MAX_WAITING
                        || !free.tryAcquire(LONGEST_WAIT_SECONDS, TimeUnit.SECONDS)) {
                    throw new RefusedException(
                            ErrorCode.TOO_MANY_ATTEMPTS,
                            Phrase.of("too-many-wait-for"),
                            Phrase.of("wait-few-seconds-then"));
                }
                try {
                    return call.ask();
                } finally {
                    free.release();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new RefusedException(ErrorCode.NOT_READY, Phrase.of("this-node-stopping"));
            } finally {
                present.decrementAndGet();
            }
        }
    }

    /** Calls on behalf of an unauthenticated client. Connection errors go to the log only. */
    private <T> T ask(Bulkhead bulkhead, Call<T> call) throws RefusedException {
        try {
            T answer = bulkhead.ask(call);
            bulkhead.lastError = "";
            return answer;
        } catch (RefusedException refusal) {
            if (!SILENT.contains(refusal.code())) {
                throw refusal;
            }
            if (!bulkhead.lastError.equals(refusal.getMessage())) {
                bulkhead.lastError = refusal.getMessage();
                LOG.log(System.Logger.Level.WARNING, refusal.getMessage());
            }
            throw new RefusedException(
                    refusal.code(),
                    Phrase.of("accounts-cluster-still-sign", refusal.code().title()));
        }
    }

    /** Returns whether a directory is configured. */
    boolean hasDirectory() {
        return repository.registry().sources().directory() != null;
    }

    /**
     * Verifies a password against the directory.
     *
     * @param name a name without a local account
     * @return empty if the password is wrong or the user is unknown
     */
    Optional<Admitted> admit(String name, String password) throws RefusedException {
        SignInSources sources = repository.registry().sources();
        // LDAP treats an empty password as an anonymous bind, which succeeds.
        if (name.isEmpty() || password.isEmpty() || sources.directory() == null) {
            return Optional.empty();
        }
        LdapAuthenticator.Lookup lookup = ask(sources.directory(), name, password);
        Found found = lookup.found();
        if (!found.proven()) {
            return Optional.empty();
        }
        Role role = found.role().orElseThrow(() -> noRole(Phrase.of("no-group-of", name)));
        long now = wall.instant().getEpochSecond();
        ExternalRole granted = new ExternalRole(ExternalRole.Source.DIRECTORY, role, now);
        return Optional.of(
                new Admitted(
                        AccountName.key(lookup.account()),
                        sessionVersion(sources),
                        granted,
                        now,
                        lookup.subject()));
    }

    /**
     * Returns the version stored in sessions that start under these settings. It is negative, so an
     * older member cannot mistake the user for a local account of the same name.
     */
    private static long sessionVersion(SignInSources sources) {
        return -1 - sources.count();
    }

    private LdapAuthenticator.Lookup ask(DirectorySettings kept, String name, String password)
            throws RefusedException {
        DirectorySettings open = kept.withPassword(decrypted(kept.password()));
        return ask(directoryCalls, () -> directory.lookUp(open, name, password));
    }

    private static RefusedException noRole(Phrase what) {
        return new RefusedException(
                ErrorCode.NO_ROLE, Phrase.of("password-right-stands-for", what));
    }

    /**
     * Returns the current role of an external user, or empty if access is revoked. Never blocks.
     */
    Optional<ExternalRole> granted(SessionTicket ticket) {
        ExternalRole said = ticket.granted();
        SignInSources sources = repository.registry().sources();
        boolean known =
                said.by() == ExternalRole.Source.DIRECTORY
                        ? sources.directory() != null
                        : sources.provider() != null;
        if (!known || ticket.count() != sessionVersion(sources)) {
            return Optional.empty();
        }
        if (said.by() == ExternalRole.Source.PROVIDER) {
            return Optional.of(said);
        }
        GroupCheck last = groupChecks.get(ticket.account());
        Optional<ExternalRole> present =
                last == null || last.at() <= said.looked()
                        ? Optional.of(said)
                        : last.role()
                                .filter(
                                        role ->
                                                ticket.belongsTo(
                                                        Identity.external(
                                                                ticket.account(), last.subject())))
                                .map(role -> new ExternalRole(said.by(), role, last.at()));
        long now = wall.instant().getEpochSecond();
        if (present.isPresent()
                && now - present.get().looked() >= RECHECK_INTERVAL.toSeconds()
                && due.size() < MAX_WATCHED) {
            due.add(ticket.account());
        }
        return present;
    }

    /** Rechecks the groups of signed-in users. Roles stay while the directory is unreachable. */
    void recheckGroups() {
        long now = wall.instant().getEpochSecond();
        groupChecks.values().removeIf(one -> now - one.at() > SessionTicket.LONGEST.toSeconds());
        for (String account : due) {
            DirectorySettings settings = repository.registry().sources().directory();
            try {
                if (settings != null) {
                    LdapAuthenticator.Lookup lookup = ask(settings, account, "");
                    groupChecks.put(
                            account, new GroupCheck(lookup.found().role(), lookup.subject(), now));
                }
                due.remove(account);
            } catch (RefusedException later) {
                LOG.log(System.Logger.Level.DEBUG, "the group check is postponed", later);
                return;
            }
        }
    }

    /** Returns the display name of the provider, if one is configured. */
    Optional<String> provider() {
        return Optional.ofNullable(repository.registry().sources().provider())
                .map(ProviderSettings::name);
    }

    private ProviderSettings present(SignInSources sources) throws RefusedException {
        if (sources.provider() == null) {
            throw new RefusedException(
                    ErrorCode.PROVIDER_REFUSED,
                    Phrase.of("there-no-provider-sign"),
                    Phrase.of("sign-in-with-name"));
        }
        return sources.provider();
    }

    /** Starts the authorization code flow. */
    LoginSessions.Departure leave(String back, boolean again) throws RefusedException {
        SignInSources sources = repository.registry().sources();
        ProviderSettings settings = present(sources);
        PendingLogin errand =
                new PendingLogin(
                        random(),
                        random(),
                        random(),
                        back,
                        again,
                        wall.instant().getEpochSecond(),
                        sources.count());
        String url = ask(providerCalls, () -> provider.authorizationUrl(settings, errand));
        String kept = new String(PeerJson.write(errand), StandardCharsets.UTF_8);
        return new LoginSessions.Departure(url, stateCipher.encrypt(kept));
    }

    private String random() {
        byte[] made = new byte[SECRET_BYTES];
        random.nextBytes(made);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(made);
    }

    /** Completes the authorization code flow. */
    Admitted arrive(String code, String state, String kept) throws RefusedException {
        SignInSources sources = repository.registry().sources();
        ProviderSettings settings = present(sources);
        Instant now = wall.instant();
        PendingLogin errand =
                read(kept)
                        .filter(one -> one.state().equals(state))
                        .filter(
                                one ->
                                        now.getEpochSecond() - one.began()
                                                <= SIGN_IN_TIMEOUT.toSeconds())
                        .filter(one -> one.count() == sources.count())
                        .orElseThrow(
                                () ->
                                        new RefusedException(
                                                ErrorCode.PROVIDER_REFUSED,
                                                Phrase.of("signin-was-not-begun")));
        ProviderSettings open = settings.withSecret(decrypted(settings.secret()));
        OidcClient.User person =
                ask(providerCalls, () -> provider.authenticate(open, errand, code));
        Role role =
                settings.roles()
                        .best(person.groups()::contains)
                        .orElseThrow(
                                () ->
                                        noRole(
                                                Phrase.of(
                                                        "nothing-said-of",
                                                        settings.name(),
                                                        person.name(),
                                                        settings.claim())));
        ExternalRole granted =
                new ExternalRole(ExternalRole.Source.PROVIDER, role, now.getEpochSecond());
        return new Admitted(
                AccountName.key(person.name()),
                sessionVersion(sources),
                granted,
                person.authTime(),
                person.subject());
    }

    private Optional<PendingLogin> read(String kept) {
        return Optional.ofNullable(kept)
                .filter(text -> !text.isEmpty())
                .flatMap(stateCipher::decrypt)
                .flatMap(
                        text -> {
                            try {
                                byte[] json = text.getBytes(StandardCharsets.UTF_8);
                                return Optional.of(PeerJson.read(json, PendingLogin.class));
                            } catch (IOException ofAnotherVersion) {
                                return Optional.empty();
                            }
                        });
    }
}
