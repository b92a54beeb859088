package io.understudy.access.account;

import io.understudy.access.account.model.AccountName;
import io.understudy.access.account.model.AccountRegistry;
import io.understudy.access.account.model.ApiToken;
import io.understudy.access.account.model.ExternalName;
import io.understudy.access.account.model.ExternalRole;
import io.understudy.access.account.model.Identity;
import io.understudy.access.account.model.LocalAccount;
import io.understudy.access.account.model.PasswordPolicy;
import io.understudy.access.account.model.SessionTicket;
import io.understudy.access.api.AdminAccounts;
import io.understudy.access.api.AuthenticatedUser;
import io.understudy.access.api.LoginSessions;
import io.understudy.access.api.SecondFactors;
import io.understudy.access.role.Rights;
import io.understudy.access.role.Role;
import io.understudy.cluster.peer.PeerJson;
import io.understudy.core.config.address.IpAddress;
import io.understudy.core.config.node.NodeConfiguration;
import io.understudy.core.config.node.ProxySettings;
import io.understudy.node.face.ErrorCode;
import io.understudy.node.face.RefusedException;
import io.understudy.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Manages stateless login sessions. Each signed ticket is checked against the replicated account
 * registry.
 */
public final class LoginSessionService implements LoginSessions {

    /** The user name of a one-time link session when an administrator already exists. */
    private static final String ROOT = "root";

    private static final int FREE_TRIES = 5;
    private static final int FREE_TRIES_OF_ADDRESS = 10;
    private static final int ID_BYTES = 12;
    private static final int HALF_BYTES = 24;

    private final NodeConfiguration node;
    private final AccountRegistryRepository repository;
    private final AdminAccounts accounts;
    private final PasswordHasher passwords;
    private final SecondFactors secondFactors;
    private final ExternalIdentityService externalUsers;
    private final LastLoginRecorder latest;
    private final CookieSigner tickets;
    private final CookieSigner browsers;
    private final SecureRandom random;
    private final Clock wall;
    private final BiConsumer<String, Map<String, String>> events;
    private final LoginThrottle names;
    private final LoginThrottle addresses;
    private final OneTimeLinks links;
    private final Object firstAdministratorLock = new Object();
    private final Map<String, Instant> ended = new ConcurrentHashMap<>();

    /**
     * @param key derives a 32-byte key for a purpose, the same on all nodes
     * @param events writes a warning event from code and details
     */
    public LoginSessionService(
            NodeConfiguration node,
            AccountRegistryRepository repository,
            AdminAccounts accounts,
            PasswordHasher passwords,
            SecondFactors secondFactors,
            ExternalIdentityService externalUsers,
            LastLoginRecorder latest,
            Function<String, byte[]> key,
            SecureRandom random,
            Clock wall,
            LongSupplier nanos,
            BiConsumer<String, Map<String, String>> events) {
        this.node = node;
        this.repository = repository;
        this.accounts = accounts;
        this.passwords = passwords;
        this.secondFactors = secondFactors;
        this.externalUsers = externalUsers;
        this.latest = latest;
        this.tickets = new CookieSigner(key.apply("people/sessions"));
        this.browsers = new CookieSigner(key.apply("people/browsers"));
        this.random = random;
        this.wall = wall;
        this.events = events;
        this.names = new LoginThrottle(FREE_TRIES, nanos);
        this.addresses = new LoginThrottle(FREE_TRIES_OF_ADDRESS, nanos);
        this.links = new OneTimeLinks(random, nanos);
    }

    /**
     * The device cookie, which gives a browser its own login throttle for a user who has signed in
     * with it before. A local and an external user of the same name count as different users.
     */
    record DeviceCookie(String account, String browser) {}

    @Override
    public Optional<AuthenticatedUser> session(String signed, String half, boolean personThere) {
        Optional<SessionTicket> read = read(tickets, signed, SessionTicket.class);
        Instant now = wall.instant();
        if (read.isEmpty() || half == null || read.get().isOver(now)) {
            return Optional.empty();
        }
        SessionTicket ticket = read.get();
        AccountRegistry registry = repository.registry();
        boolean whole =
                MessageDigest.isEqual(
                        ticket.half().getBytes(StandardCharsets.US_ASCII),
                        CookieSigner.hash(half).getBytes(StandardCharsets.US_ASCII));
        if (!whole || ended.containsKey(ticket.id()) || registry.hasEnded(ticket)) {
            return Optional.empty();
        }
        Optional<Owner> owner = owner(registry, ticket);
        if (owner.isEmpty()) {
            return Optional.empty();
        }
        boolean stale = personThere && ticket.isStale(now);
        boolean changed = !Objects.equals(ticket.granted(), owner.get().granted());
        SessionTicket present = (stale ? ticket.used(now) : ticket).with(owner.get().granted());
        return Optional.of(
                new AuthenticatedUser(
                        owner.get().identity(),
                        rights(owner.get().role(), present, now),
                        Optional.of(present),
                        stale || changed ? Optional.of(sign(present)) : Optional.empty()));
    }

    /**
     * The owner of a session.
     *
     * @param granted null for a local account or root
     */
    private record Owner(Identity identity, Role role, ExternalRole granted) {}

    private Optional<Owner> owner(AccountRegistry registry, SessionTicket ticket) {
        if (ticket.ofRoot()) {
            return Optional.of(new Owner(Identity.external(ROOT, null), Role.ADMINISTRATOR, null));
        }
        if (ticket.granted() != null) {
            return externalUsers
                    .granted(ticket)
                    .map(
                            now ->
                                    new Owner(
                                            Identity.external(
                                                    now.by().nameOf(ticket.account()),
                                                    ticket.subject()),
                                            now.role(),
                                            now));
        }
        Optional<LocalAccount> account =
                registry.account(ticket.account())
                        .filter(
                                a ->
                                        a.count() == ticket.count()
                                                && ticket.belongsTo(Identity.of(a)));
        account.ifPresent(one -> latest.note(one, ticket));
        return account.map(a -> new Owner(Identity.of(a), a.role(), null));
    }

    private static Rights rights(Role role, SessionTicket ticket, Instant now) {
        return new Rights(Optional.of(role), ticket.isProven(now), ticket.isIdle(now), Set.of());
    }

    @Override
    public Optional<AuthenticatedUser> program(String token) {
        if (!token.startsWith(ApiToken.PREFIX)) {
            return Optional.empty();
        }
        String hash = CookieSigner.hash(token);
        AccountRegistry registry = repository.registry();
        return registry.tokens().stream()
                .filter(one -> one.hash().equals(hash) && !one.isOver(wall.instant()))
                .findFirst()
                .flatMap(one -> program(registry, one));
    }

    private static Optional<AuthenticatedUser> program(AccountRegistry registry, ApiToken token) {
        Optional<Role> most =
                token.by().isEmpty()
                        ? Optional.of(token.role())
                        : registry.account(token.by()).map(LocalAccount::role);
        return most.map(
                owners -> {
                    Role role = owners.compareTo(token.role()) < 0 ? owners : token.role();
                    Rights rights =
                            new Rights(Optional.of(role), false, false, Set.copyOf(token.named()));
                    return new AuthenticatedUser(
                            Identity.of(token), rights, Optional.empty(), Optional.empty());
                });
    }

    @Override
    public Session signIn(Credentials credentials, String code) throws RefusedException {
        String name =
                credentials.name() == null ? "" : AccountName.read(credentials.name()).orElse("");
        Optional<LocalAccount> account = repository.registry().account(name);
        // Local accounts take precedence, so a directory entry cannot impersonate one.
        if (account.isEmpty() && externalUsers.hasDirectory()) {
            return signInWithDirectory(credentials);
        }
        String owner =
                account.map(Identity::of).map(LoginSessionService::browserOwner).orElse(null);
        DeviceCookie known = knownBrowser(credentials, owner);
        String who = known == null ? "name " + AccountName.key(name) : "browser " + known.browser();
        check(credentials, account, who, known);
        LocalAccount present = account.orElseThrow();
        if (present.needsCode()) {
            secondFactors.verify(present.name(), code);
        }
        return begin(
                Identity.of(present), present.count(), known == null ? newBrowser(owner) : known);
    }

    @Override
    public Session resume(AuthenticatedUser user, long version) {
        return begin(user.identity(), version, null);
    }

    private Session signInWithDirectory(Credentials credentials) throws RefusedException {
        ExternalName name = ExternalName.read(credentials.name()).orElse(new ExternalName(""));
        String owner =
                ExternalRole.Source.DIRECTORY.nameOf(AccountName.key(name.withoutDomainPrefix()));
        DeviceCookie known = knownBrowser(credentials, owner);
        // Another spelling of the domain gives no further attempts.
        String who =
                known == null
                        ? "directory " + AccountName.key(name.user())
                        : "browser " + known.browser();
        return begin(
                admitted(credentials, name.text(), who, known),
                known == null ? newBrowser(owner) : known);
    }

    /** Returns null unless the browser has signed in as this owner before. */
    private DeviceCookie knownBrowser(Credentials credentials, String owner) {
        return read(browsers, credentials.known(), DeviceCookie.class)
                .filter(known -> known.account().equals(owner))
                .orElse(null);
    }

    private static String browserOwner(Identity account) {
        return AccountName.key(account.name()) + " " + account.id();
    }

    /** Checks the password of a session again; that of a new user with the same name is wrong. */
    private ExternalRole readmitted(
            Credentials credentials, SessionTicket ticket, String who, DeviceCookie known)
            throws RefusedException {
        ExternalIdentityService.Admitted person =
                admitted(credentials, ticket.account(), who, known);
        if (!ticket.belongsTo(person.identity())) {
            throw new RefusedException(
                    ErrorCode.WRONG_PASSWORD, Phrase.of("name-or-password-wrong"));
        }
        return person.granted();
    }

    private ExternalIdentityService.Admitted admitted(
            Credentials credentials, String name, String who, DeviceCookie known)
            throws RefusedException {
        String from = LoginThrottle.network(credentials.address());
        applyThrottles(who, from, known);
        String password = credentials.password() == null ? "" : credentials.password();
        Optional<ExternalIdentityService.Admitted> found = Optional.empty();
        try {
            if (password.length() <= PasswordPolicy.MOST) {
                found = externalUsers.admit(name, password);
            }
        } catch (RefusedException nothingSaid) {
            names.withdraw(who);
            addresses.withdraw(from);
            throw nothingSaid;
        }
        return requireMatch(found, who, from);
    }

    private <T> T requireMatch(Optional<T> found, String who, String from) throws RefusedException {
        if (found.isEmpty()) {
            throw new RefusedException(
                    ErrorCode.WRONG_PASSWORD, Phrase.of("name-or-password-wrong"));
        }
        names.reset(who);
        addresses.reset(from);
        return found.get();
    }

    /** Verifies a password. Neither result nor timing reveals whether the account exists. */
    private void check(
            Credentials credentials, Optional<LocalAccount> account, String who, DeviceCookie known)
            throws RefusedException {
        String from = LoginThrottle.network(credentials.address());
        applyThrottles(who, from, known);
        String password = credentials.password() == null ? "" : credentials.password();
        boolean sensible = password.length() <= 4 * PasswordPolicy.MOST;
        boolean right =
                passwords.matches(
                        sensible ? password : "",
                        account.filter(a -> sensible).map(LocalAccount::password),
                        known != null);
        requireMatch(right ? account : Optional.empty(), who, from);
    }

    /** Applies the throttles. Known browsers are not delayed by other clients' failures. */
    private void applyThrottles(String who, String from, DeviceCookie known)
            throws RefusedException {
        Duration wait = known == null ? addresses.attempt(from) : Duration.ZERO;
        wait = wait.isZero() ? names.attempt(who) : wait;
        if (!wait.isZero()) {
            throw new RefusedException(
                    ErrorCode.TOO_MANY_ATTEMPTS,
                    Phrase.of("too-many-wrong-passwords"),
                    Phrase.of("try-again-in-s", (wait.toSeconds() + 1)));
        }
    }

    private Session begin(Identity account, long count, DeviceCookie known) {
        long now = wall.instant().getEpochSecond();
        return begin(account, AccountName.key(account.name()), count, known, now, null);
    }

    private DeviceCookie newBrowser(String owner) {
        return new DeviceCookie(owner, random(ID_BYTES));
    }

    private Session begin(ExternalIdentityService.Admitted person, DeviceCookie known) {
        return begin(
                person.identity(),
                person.account(),
                person.count(),
                known,
                person.proven(),
                person.granted());
    }

    private Session begin(
            Identity owner,
            String key,
            long count,
            DeviceCookie known,
            long proven,
            ExternalRole granted) {
        String half = random(HALF_BYTES);
        long now = wall.instant().getEpochSecond();
        SessionTicket ticket =
                new SessionTicket(
                        random(ID_BYTES),
                        key,
                        count,
                        CookieSigner.hash(half),
                        now,
                        now,
                        Math.min(proven, now),
                        granted,
                        owner.id());
        String browser = known == null ? null : browsers.sign(PeerJson.write(known));
        return new Session(sign(ticket), half, browser, owner.name());
    }

    private String sign(SessionTicket ticket) {
        return tickets.sign(PeerJson.write(ticket));
    }

    @Override
    public String prove(AuthenticatedUser user, String password, String address)
            throws RefusedException {
        SessionTicket ticket = user.session().orElseThrow();
        Credentials credentials = new Credentials(user.name(), password, address, null);
        String who = "session " + ticket.id();
        DeviceCookie known = new DeviceCookie(ticket.account(), ticket.id());
        if (ticket.granted() == null) {
            check(credentials, repository.registry().account(ticket.account()), who, known);
        } else if (ticket.granted().by() == ExternalRole.Source.DIRECTORY) {
            ticket = ticket.with(readmitted(credentials, ticket, who, known));
        } else {
            throw new RefusedException(
                    ErrorCode.PASSWORD_NEEDED,
                    Phrase.of("session-has-no-password"),
                    Phrase.of("sign-in-with-provider"));
        }
        return sign(ticket.proven(wall.instant()));
    }

    @Override
    public boolean signOut(AuthenticatedUser user, boolean everywhere) {
        SessionTicket ticket = user.session().orElseThrow();
        Instant now = wall.instant();
        ended.values().removeIf(end -> !now.isBefore(end));
        ended.put(ticket.id(), ticket.end());
        try {
            repository.change(
                    user.name(),
                    registry ->
                            everywhere
                                    ? registry.withoutAll(ticket, now)
                                    : registry.without(ticket, now));
            return true;
        } catch (RefusedException noMajority) {
            return false;
        }
    }

    @Override
    public Optional<String> provider() {
        return externalUsers.provider();
    }

    @Override
    public Departure leave(String back, boolean again) throws RefusedException {
        return externalUsers.leave(back, again);
    }

    @Override
    public Session arrive(String code, String state, String kept) throws RefusedException {
        return begin(externalUsers.arrive(code, state, kept), newBrowser(""));
    }

    @Override
    public String prove(AuthenticatedUser user, String code, String state, String kept)
            throws RefusedException {
        SessionTicket ticket = user.session().orElseThrow();
        ExternalIdentityService.Admitted person = externalUsers.arrive(code, state, kept);
        boolean same =
                ticket.granted() != null
                        && ticket.granted().by() == person.granted().by()
                        && ticket.account().equals(person.account())
                        && ticket.belongsTo(person.identity());
        Instant proven = Instant.ofEpochSecond(person.proven());
        if (!same || !ticket.proven(proven).isProven(wall.instant())) {
            throw new RefusedException(
                    ErrorCode.PROVIDER_REFUSED, Phrase.of("that-was-not-signing", user.name()));
        }
        return sign(ticket.with(person.granted()).proven(proven));
    }

    @Override
    public int httpsPort() {
        return node.httpsPort();
    }

    @Override
    public ProxySettings proxy() {
        return node.proxy();
    }

    @Override
    public String link(String by) throws RefusedException {
        if (node.httpsPort() == 0) {
            throw new RefusedException(
                    ErrorCode.HTTPS_NEEDED,
                    Phrase.of("node-does-not-answer"),
                    Phrase.of("write-https-into-node-file"));
        }
        events.accept("PEOPLE_LINK", Map.of("by", by));
        return "https://"
                + IpAddress.beforePort(node.address())
                + ":"
                + node.httpsPort()
                + "/#first="
                + links.make();
    }

    @Override
    public boolean lacksAdministrator() {
        return repository.registry().administrators() == 0;
    }

    @Override
    public void requireGood(String code) throws RefusedException {
        if (!links.isGood(code)) {
            throw new RefusedException(ErrorCode.LINK_VOID, Phrase.of("link-was-used-too"));
        }
    }

    @Override
    public Session follow(String code, Credentials credentials) throws RefusedException {
        requireGood(code);
        // Of two concurrent requests, only one creates the first administrator.
        synchronized (firstAdministratorLock) {
            requireGood(code);
            if (lacksAdministrator()) {
                String by = ROOT + " from " + credentials.address();
                AdminAccounts.AccountView made =
                        accounts.add(
                                credentials.name(), Role.ADMINISTRATOR, credentials.password(), by);
                links.use(code);
                events.accept("PEOPLE_FIRST", Map.of("name", made.name(), "by", by));
                Identity identity =
                        accounts.accountIdentity(made.name())
                                .orElseThrow(
                                        () ->
                                                new RefusedException(
                                                        ErrorCode.UNKNOWN_ACCOUNT,
                                                        Phrase.of(
                                                                "there-no-account", made.name())));
                return begin(identity, made.version(), newBrowser(browserOwner(identity)));
            }
        }
        if (!links.use(code)) {
            throw new RefusedException(ErrorCode.LINK_VOID, Phrase.of("somebody-has-just-used"));
        }
        events.accept("PEOPLE_LINK_USED", Map.of("address", credentials.address()));
        return begin(
                Identity.external(ROOT, null), "", 0, null, wall.instant().getEpochSecond(), null);
    }

    private String random(int bytes) {
        byte[] made = new byte[bytes];
        random.nextBytes(made);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(made);
    }

    private static <T> Optional<T> read(CookieSigner signer, String signed, Class<T> type) {
        return signer.verify(signed)
                .flatMap(
                        text -> {
                            try {
                                return Optional.of(PeerJson.read(text, type));
                            } catch (IOException ofAnotherVersion) {
                                return Optional.empty();
                            }
                        });
    }
}
